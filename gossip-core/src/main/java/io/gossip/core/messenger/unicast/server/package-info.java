/** Passes the queries of other members to their handlers at most once, and returns the responses. */
package io.gossip.core.messenger.unicast.server;

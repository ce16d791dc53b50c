/** Tracks the queries of this node, and collects their responses. */
package io.gossip.core.messenger.unicast.client;

/** Resolves node addresses to socket addresses and back without blocking the calling thread. */
package io.gossip.core.net.address;

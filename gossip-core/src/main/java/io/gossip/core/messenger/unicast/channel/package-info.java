/** Sends letters to peers: fair queueing, rate limits, congestion control, loss recovery and routes. */
package io.gossip.core.messenger.unicast.channel;

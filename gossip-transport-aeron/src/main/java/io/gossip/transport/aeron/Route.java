package io.gossip.transport.aeron;

import io.gossip.transport.aeron.neighbour.Neighbour;
import java.net.InetSocketAddress;

/**
 * The Aeron channel and stream that lead to a peer.
 *
 * @param channel a UDP channel, or an IPC channel if both nodes share a driver
 * @param streamId the stream on which the peer listens
 * @param isIpc whether it is an IPC channel, to which a subscriber that has gone never returns
 * @param wakeupOrNull wakes the peer if it is reached over IPC and runs in this process
 */
record Route(String channel, int streamId, boolean isIpc, Runnable wakeupOrNull) {
    /** Marks this transport's channels in Aeron's tools. */
    static final String ALIAS = "gossip";

    /** Returns a route on which packets leave from the given local address, which may be the wildcard address. */
    static Route overNetwork(
            final InetSocketAddress address,
            final InetSocketAddress from,
            final LaneTraits traits,
            final String options) {
        final String local = from.getAddress().isAnyLocalAddress() ? "" : "|interface=" + AeronEndpoint.text(from, 0);
        return new Route(
                "aeron:udp?endpoint=" + AeronEndpoint.text(address, address.getPort()) + local + "|" + options
                        + traits.channelSuffix(),
                traits.streamId(),
                false,
                null);
    }

    static Route overMemory(
            final Neighbour neighbour, final Runnable wakeupOrNull, final LaneTraits traits, final String options) {
        return new Route("aeron:ipc?" + options + "|alias=" + ALIAS, traits.streamId(neighbour), true, wakeupOrNull);
    }
}

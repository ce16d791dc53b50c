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

    /** The longest multiple of Aeron's frame alignment that fits a path MTU of 1,280 bytes, with the headers of IPv6 and UDP. */
    static final int SAFE_DATAGRAM_LENGTH = 1_216;

    static Route overNetwork(
            final InetSocketAddress address, final SendSource from, final LaneTraits traits, final String options) {
        return new Route(
                "aeron:udp?endpoint=" + AeronEndpoint.text(address, address.getPort()) + from.channelParameter() + "|"
                        + options + traits.channelSuffix(),
                traits.streamId(),
                false,
                null);
    }

    static Route overMemory(
            final Neighbour neighbour, final Runnable wakeupOrNull, final LaneTraits traits, final String options) {
        return new Route(
                "aeron:ipc?" + options + "|sparse=false|alias=" + ALIAS,
                traits.streamId(neighbour),
                true,
                wakeupOrNull);
    }
}

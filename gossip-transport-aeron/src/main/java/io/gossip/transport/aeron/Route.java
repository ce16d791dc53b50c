package io.gossip.transport.aeron;

import io.gossip.transport.aeron.neighbour.LocalReceiver;
import io.gossip.transport.aeron.neighbour.Neighbour;
import java.net.InetSocketAddress;

/**
 * The Aeron channel and stream that lead to a peer.
 *
 * @param channel a UDP channel, or an IPC channel if both nodes share a driver
 * @param streamId the stream on which the peer listens
 * @param isIpc whether it is an IPC channel, to which a subscriber that has gone never returns
 * @param receiverOrNull the peer, if it is reached over IPC and runs in this process
 * @param isShared whether the other senders of this process use the same publication
 */
record Route(String channel, int streamId, boolean isIpc, LocalReceiver receiverOrNull, boolean isShared) {
    /** Marks this transport's channels in Aeron's tools. */
    static final String ALIAS = "gossip";

    /** The longest multiple of Aeron's frame alignment that fits a path MTU of 1,280 bytes, with the headers of IPv6 and UDP. */
    static final int SAFE_DATAGRAM_LENGTH = 1_216;

    /** All senders of a shared publication must ask for the same MTU. This is the largest that the smallest term allows. */
    private static final int SHARED_MTU = 8_192;

    static Route overNetwork(final InetSocketAddress address, final OutgoingParts parts, final int mtu) {
        return overNetwork(address, parts, lengths(parts.config().termLength(), mtu));
    }

    /** Returns the route of a {@link WidePublication}, whose session id the receiver knows in advance. An embedded driver recognises it by its term id. */
    static Route wide(final InetSocketAddress address, final OutgoingParts parts, final int mtu, final int sessionId) {
        return overNetwork(
                address,
                parts,
                lengths(WideBudget.TERM_LENGTH, mtu) + "|session-id=" + sessionId + "|init-term-id=" + sessionId
                        + "|term-id=" + sessionId + "|term-offset=0");
    }

    private static Route overNetwork(
            final InetSocketAddress address, final OutgoingParts parts, final String parameters) {
        return new Route(
                "aeron:udp?endpoint=" + AeronEndpoint.text(address, address.getPort())
                        + parts.source().channelParameter() + "|" + parameters
                        + parts.traits().channelSuffix(),
                parts.traits().streamId(),
                false,
                null,
                false);
    }

    static Route overMemory(final Neighbour neighbour, final OutgoingParts parts, final int mtu) {
        final LocalReceiver receiver = parts.neighbours().localOrNull(neighbour);
        final boolean isShared =
                receiver != null && receiver.canShare(parts.config().termLength());
        return new Route(
                "aeron:ipc?" + lengths(parts.config().termLength(), isShared ? SHARED_MTU : mtu)
                        + "|sparse=false|alias=" + ALIAS,
                parts.traits().streamId(neighbour),
                true,
                receiver,
                isShared);
    }

    private static String lengths(final int termLength, final int mtu) {
        return "term-length=" + termLength + "|mtu=" + mtu;
    }
}

package io.gossip.core.net.stream;

import io.gossip.NodeAddress;
import io.gossip.spi.Lane;
import io.gossip.spi.PacketHandler;
import io.gossip.spi.Transport;
import org.agrona.DirectBuffer;

/**
 * Replaces a closed transport, so that a caller that still refers to it does not retain its buffers.
 *
 * @param localAddress the last advertised address
 * @param boundAddress the address that was bound
 * @param maxPacketLength the limit of the best-effort lane
 * @param maxReliableLength the limit of the reliable lane
 */
public record ClosedTransport(
        NodeAddress localAddress, NodeAddress boundAddress, int maxPacketLength, int maxReliableLength)
        implements Transport {
    /** Returns the replacement for a transport. */
    public static ClosedTransport of(final Transport open) {
        return new ClosedTransport(
                open.localAddress(), open.boundAddress(), open.maxPacketLength(), open.maxReliableLength());
    }

    @Override
    public int send(
            final Lane lane,
            final NodeAddress destination,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        return CLOSED;
    }

    @Override
    public int poll(final PacketHandler handler, final int limit) {
        return 0;
    }

    @Override
    public void await(final long timeoutNs) {}

    @Override
    public void wakeup() {}

    @Override
    public void close() {}
}

package io.gossip.core.net.stream;

import io.gossip.core.net.queue.MemoryBudget;
import io.gossip.core.net.tcp.OpenSockets;
import io.gossip.spi.Lane;
import java.nio.ByteBuffer;

/**
 * The resources that all connections of one lane and direction share.
 *
 * @param limits the lane's limits
 * @param sockets registers and closes the connections
 * @param counters counts their events
 * @param memory lends the buffers of their queues
 * @param staging direct memory through which all bytes pass, so that the JDK does not allocate its own for each thread and size
 */
public record ConnectionParts(
        ConnectionLimits limits,
        OpenSockets sockets,
        SocketCounters counters,
        MemoryBudget memory,
        ByteBuffer staging) {
    private static final int MESSAGE_STAGING_LENGTH = 64 * 1024;

    /** Bounds one read, and with it the memory that a connection of the best-effort lane can hold. */
    private static final int PACKET_STAGING_LENGTH = 8 * 1024;

    /** Creates the parts with a memory budget and a staging buffer of their own. */
    public static ConnectionParts of(
            final ConnectionLimits limits, final OpenSockets sockets, final SocketCounters counters) {
        final int stagingLength = limits.lane() == Lane.RELIABLE ? MESSAGE_STAGING_LENGTH : PACKET_STAGING_LENGTH;
        return new ConnectionParts(
                limits,
                sockets,
                counters,
                new MemoryBudget(limits.memoryLength()),
                ByteBuffer.allocateDirect(stagingLength));
    }

    boolean isReliable() {
        return limits.lane() == Lane.RELIABLE;
    }
}

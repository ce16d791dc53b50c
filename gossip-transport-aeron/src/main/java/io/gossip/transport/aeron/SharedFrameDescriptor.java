package io.gossip.transport.aeron;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * The reserved value of a frame in a publication that several senders of one process share. The fragments of their messages interleave,
 * so each frame names its sender, besides {@linkplain ProbePorts announcing} the TCP port. Such frames never leave the process.
 *
 * <pre>
 *  63      48 47           17      16      15       0
 * +----------+---------------+-----------+----------+
 * |   TAG    |   sender id   | same port | TCP port |
 * +----------+---------------+-----------+----------+
 * </pre>
 */
final class SharedFrameDescriptor {
    private static final long TAG = 0x5348;
    private static final int TAG_SHIFT = 48;
    private static final int SENDER_SHIFT = 17;
    private static final long SAME_PORT_FLAG = 1 << 16;
    private static final long PORT_MASK = 0xFFFF;
    private static final AtomicInteger SENDER_IDS = new AtomicInteger();

    private SharedFrameDescriptor() {}

    /** Returns the reserved value for a sender that has just added the publication. Each call uses a new sender id. */
    static long forNewSender(final long announcement) {
        final long senderId = SENDER_IDS.getAndIncrement() & Integer.MAX_VALUE;
        final long port = announcement == ProbePorts.SAME_PORT ? SAME_PORT_FLAG : announcement & PORT_MASK;
        return (TAG << TAG_SHIFT) | (senderId << SENDER_SHIFT) | port;
    }

    static boolean isShared(final long reservedValue) {
        return reservedValue >>> TAG_SHIFT == TAG;
    }

    static int senderId(final long reservedValue) {
        return (int) (reservedValue >>> SENDER_SHIFT) & Integer.MAX_VALUE;
    }

    static long announcement(final long reservedValue) {
        return (reservedValue & SAME_PORT_FLAG) != 0
                ? ProbePorts.SAME_PORT
                : ProbePorts.announcementOf((int) (reservedValue & PORT_MASK));
    }
}

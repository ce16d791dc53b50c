package io.gossip.core.probe;

/**
 * Encodes the send time and a flag in the sequence number of a ping, so that its sender needs no state to interpret the ack. The
 * numbers are the top quarter of {@link PingKind#TRANSFER}. A peer also acknowledges that kind by datagram, which does not wait behind
 * its own messages on the reliable lane.
 */
public final class TimedPing {
    private static final int TIME_SHIFT = 12;

    /** Send times are rounded down to a multiple of this. They wrap after four and a half minutes. */
    public static final long RESOLUTION_NS = 1L << TIME_SHIFT;

    private static final int FLAG = 1 << 26;
    private static final int TIME_MASK = FLAG - 1;
    private static final int PREFIX = PingKind.TRANSFER.number(~(FLAG | TIME_MASK));

    private TimedPing() {}

    public static int sequence(final boolean flag, final long nowNs) {
        return PREFIX | (flag ? FLAG : 0) | ((int) (nowNs >> TIME_SHIFT) & TIME_MASK);
    }

    public static boolean isTimed(final int sequence) {
        return (sequence & ~(FLAG | TIME_MASK)) == PREFIX;
    }

    public static boolean flag(final int sequence) {
        return (sequence & FLAG) != 0;
    }

    /** Returns the send time, which is never after {@code nowNs}. */
    public static long sentNs(final int sequence, final long nowNs) {
        final long now = nowNs >> TIME_SHIFT;
        return (now - ((now - sequence) & TIME_MASK)) << TIME_SHIFT;
    }
}

package io.gossip.core.messenger.unicast.channel;

/**
 * Predicts how much further the backlog of one flow of the {@link SendQueue} will grow. Workers that wait for their responses build up
 * their backlog at once, and it then only fluctuates. The backlog of a caller with a steady rate keeps rising. Protocol
 * thread only.
 */
public final class BacklogGrowth {
    /** A burst that is shorter than a period raises the backlog in at most two periods, so it does not count as growth. */
    private static final int PERIODS = 3;

    private static final long MIN_PERIOD_NS = 100_000_000;

    // Credit grows with each round trip, so a backlog keeps growing for a while after its letters may use credit.
    private static final long RAMP_UP_NS = 500_000_000;
    private static final int RAMP_UP_ROUND_TRIPS = 20;

    /** The rise of the backlog in each of the last periods, in bytes per nanosecond. */
    private final double[] rates = new double[PERIODS];

    private int nextPeriod;
    private long periodStartNs;
    private long lengthAtPeriodStart;
    private long length;
    private long peakOfOthers;

    BacklogGrowth(final long nowNs) {
        periodStartNs = nowNs;
    }

    void onChange(final int bytes) {
        length += bytes;
    }

    /** Returns the bytes that wait in the flow. */
    public long length() {
        return length;
    }

    /**
     * Returns the bytes by which all backlogs together can rise until credit drains this one, or 0 if this one does not grow steadily.
     * The others, such as those of downloads, may return to their peak meanwhile.
     */
    public long predict(final long totalLength, final long roundTripNs, final long nowNs) {
        final long others = Math.max(0, totalLength - length);
        peakOfOthers = Math.max(peakOfOthers, others);
        if (nowNs - periodStartNs >= Math.max(MIN_PERIOD_NS, roundTripNs)) {
            rates[nextPeriod] = (double) Math.max(0, length - lengthAtPeriodStart) / (nowNs - periodStartNs);
            nextPeriod = (nextPeriod + 1) % PERIODS;
            periodStartNs = nowNs;
            lengthAtPeriodStart = length;
        }
        double rate = Double.MAX_VALUE;
        for (final double each : rates) {
            rate = Math.min(rate, each);
        }
        return rate == 0 ? 0 : (long) (rate * (RAMP_UP_NS + RAMP_UP_ROUND_TRIPS * roundTripNs)) + peakOfOthers - others;
    }
}

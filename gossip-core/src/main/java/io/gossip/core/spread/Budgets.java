package io.gossip.core.spread;

import io.gossip.NodeConfig;

/**
 * Rates of the two lanes, and what they save up while nothing is sent: packets a tick's worth, which is also all that one
 * tick may send, or four seconds' worth where the {@linkplain Pace rate follows the link}; messages of the reliable lane a second's worth.
 * Strangers are answered from a quarter of the packets'
 * rate, a second's worth of which is saved up: joins get through however much there is to say among members, and no flood
 * of them takes more.
 *
 * @param bytesPerSecond of the best-effort lane, see {@link NodeConfig#byteBudget}
 * @param maxBytesPerSecond the same while something waits and answers come in time; the rate is fixed where it is no more
 * @param tickNs length of a tick
 */
public record Budgets(long bytesPerSecond, long maxBytesPerSecond, long tickNs) {
    /** Members of an older schema have a fixed rate, and no budget for checks. */
    public static final int SCHEMA_VERSION = 2;

    private static final int STRANGERS_SHARE = 4;
    /** All members of a cluster of 300 may write at once. */
    private static final int SAVED_SECONDS = 4;

    private static final long NS_PER_SECOND = 1_000_000_000;
    /** However small the rate: a packet for each purpose. */
    private static final int MIN_PACKETS = Purpose.values().length;

    /** With a fixed rate. */
    public Budgets(final long bytesPerSecond, final long tickNs) {
        this(bytesPerSecond, bytesPerSecond, tickNs);
    }

    /** @return of a node so configured, with a fixed rate */
    public static Budgets of(final NodeConfig config) {
        return new Budgets(config.byteBudget(), config.intervals().tickNs());
    }

    long bulkBytesPerSecond() {
        return bytesPerSecond * NodeConfig.RELIABLE_SHARE;
    }

    /** @return what may be sent to whoever is no member */
    public long strangersBytesPerSecond() {
        return bytesPerSecond / STRANGERS_SHARE;
    }

    /** @return for finding out who is alive, and telling others: half of the packets' rate */
    long checksBytesPerSecond() {
        return bytesPerSecond / 2;
    }

    /** @return four seconds' worth: more is needed only when most of a cluster is gone, and then at once */
    long checksCapacity() {
        return 4 * checksBytesPerSecond();
    }

    /** @return what a tick may send at a rate */
    long ofTick(final int packetLimit, final long rate) {
        return Math.max((long) MIN_PACKETS * packetLimit, (long) ((double) rate * tickNs / NS_PER_SECOND));
    }

    /**
     * @param isFull whether links were full lately: what is saved up would only wait in front of them, or get lost there
     * @return what packets save up at the most while that is their rate
     */
    long packetCapacity(final int packetLimit, final long rate, final boolean isFull) {
        final long ofTick = ofTick(packetLimit, rate);
        return maxBytesPerSecond > bytesPerSecond && !isFull ? Math.max(savedBytes(), 2 * ofTick) : ofTick;
    }

    /** @return what is saved up for a burst; nothing with a fixed rate */
    long savedBytes() {
        return maxBytesPerSecond > bytesPerSecond ? SAVED_SECONDS * bytesPerSecond : 0;
    }

    long bulkCapacity(final int minimum) {
        return Math.max(minimum, bulkBytesPerSecond());
    }
}

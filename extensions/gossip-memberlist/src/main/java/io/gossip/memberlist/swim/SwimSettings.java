package io.gossip.memberlist.swim;

import java.util.concurrent.TimeUnit;

/**
 * The protocol parameters, which should be the same on all members.
 *
 * @param probeIntervalNs the time between probes
 * @param probeTimeoutNs how long to wait for an ack before probing indirectly
 * @param gossipIntervalNs the time between gossip rounds
 * @param pushPullIntervalNs the time between state exchanges, for up to 32 members
 * @param suspicionMultiplier the minimum suspicion timeout in probe intervals, for up to 10 members
 * @param maxPacketLength the maximum packet length in bytes
 * @param maxMembers the capacity of the member table, including dead members
 */
public record SwimSettings(
        long probeIntervalNs,
        long probeTimeoutNs,
        long gossipIntervalNs,
        long pushPullIntervalNs,
        int suspicionMultiplier,
        int maxPacketLength,
        int maxMembers) {
    /** The LAN defaults of memberlist. */
    public static final SwimSettings LAN = new SwimSettings(
            TimeUnit.SECONDS.toNanos(1),
            TimeUnit.MILLISECONDS.toNanos(500),
            TimeUnit.MILLISECONDS.toNanos(200),
            TimeUnit.SECONDS.toNanos(30),
            4,
            1_400,
            1 << 16);

    /** Number of indirect probes, and of gossip targets per round. */
    static final int FAN_OUT = 3;

    /** The timeout of an unconfirmed suspicion, as a multiple of the minimum. */
    static final int MAX_SUSPICION_FACTOR = 6;

    /** The time after which a dead member receives no gossip, is omitted from state exchanges and loses its name. */
    static final long DEAD_FOR_GOOD_NS = TimeUnit.SECONDS.toNanos(30);

    /** How long dead members are kept and contacted, in case they were only partitioned. */
    static final long FORGET_NS = TimeUnit.HOURS.toNanos(24);

    /** How long a member that has left still answers. */
    static final long FAREWELL_NS = TimeUnit.SECONDS.toNanos(1);

    private static final int UNSCALED_MEMBERS = 32;

    /** Returns a copy with another push/pull interval. */
    public SwimSettings withPushPullIntervalNs(final long value) {
        return new SwimSettings(
                probeIntervalNs,
                probeTimeoutNs,
                gossipIntervalNs,
                value,
                suspicionMultiplier,
                maxPacketLength,
                maxMembers);
    }

    /** Returns how many times a broadcast is sent in a cluster of the given size. */
    static int sendLimit(final int members) {
        return 4 * (int) StrictMath.ceil(StrictMath.log10(members + 1));
    }

    long shortestSuspicionNs(final int members) {
        final double scale = Math.max(1, StrictMath.log10(Math.max(1, members)));
        return (long) (suspicionMultiplier * scale * probeIntervalNs);
    }

    /** Returns the push/pull interval. It grows with the cluster, because each exchange carries all members. */
    long pushPullNs(final int members) {
        if (members <= UNSCALED_MEMBERS) {
            return pushPullIntervalNs;
        }
        final double doublings = StrictMath.log((double) members / UNSCALED_MEMBERS) / StrictMath.log(2);
        return pushPullIntervalNs * (1 + (long) StrictMath.ceil(doublings));
    }
}

package io.gossip.memberlist.swim;

import java.util.concurrent.TimeUnit;

/**
 * How a member behaves. All members of a cluster should have the same.
 *
 * @param probeIntervalNs time from one probe to the next
 * @param probeTimeoutNs how long to wait for an answer before others are asked
 * @param gossipIntervalNs time from one round of news to the next
 * @param pushPullIntervalNs time from one state exchange to the next, in clusters of 32 members at most
 * @param suspicionMultiplier shortest suspicion, in probe intervals, of a cluster of 10 members at most
 * @param maxPacketLength most bytes of a packet
 * @param maxMembers how many members are held, dead ones among them
 */
public record SwimSettings(
        long probeIntervalNs,
        long probeTimeoutNs,
        long gossipIntervalNs,
        long pushPullIntervalNs,
        int suspicionMultiplier,
        int maxPacketLength,
        int maxMembers) {
    /** What memberlist does in a local network. */
    public static final SwimSettings LAN = new SwimSettings(
            TimeUnit.SECONDS.toNanos(1),
            TimeUnit.MILLISECONDS.toNanos(500),
            TimeUnit.MILLISECONDS.toNanos(200),
            TimeUnit.SECONDS.toNanos(30),
            4,
            1_400,
            1 << 16);

    /** Members that are asked to probe for this one, and that hear of news in each round. */
    static final int FAN_OUT = 3;

    /** How much longer a suspicion may last that nobody confirms. */
    static final int MAX_SUSPICION_FACTOR = 6;

    /** Since when a member must be dead to be told no news any more, to be left out of state exchanges, and to lose its name. */
    static final long DEAD_FOR_GOOD_NS = TimeUnit.SECONDS.toNanos(30);

    /** How long dead members are held: until then they are looked for, in case it was the network. */
    static final long FORGET_NS = TimeUnit.HOURS.toNanos(24);

    /** How long a member that has left still answers. */
    static final long FAREWELL_NS = TimeUnit.SECONDS.toNanos(1);

    private static final int UNSCALED_MEMBERS = 32;

    /** @return the same with another time between state exchanges */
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

    /** @return how often one piece of news is sent, in a cluster of so many members */
    static int sendLimit(final int members) {
        return 4 * (int) StrictMath.ceil(StrictMath.log10(members + 1));
    }

    long shortestSuspicionNs(final int members) {
        final double scale = Math.max(1, StrictMath.log10(Math.max(1, members)));
        return (long) (suspicionMultiplier * scale * probeIntervalNs);
    }

    /** @return the push/pull interval, longer for large clusters: each exchange carries all members */
    long pushPullNs(final int members) {
        if (members <= UNSCALED_MEMBERS) {
            return pushPullIntervalNs;
        }
        final double doublings = StrictMath.log((double) members / UNSCALED_MEMBERS) / StrictMath.log(2);
        return pushPullIntervalNs * (1 + (long) StrictMath.ceil(doublings));
    }
}

package io.gossip;

import io.gossip.spi.Arguments;
import java.time.Duration;

/**
 * The timing of the protocol. Immutable. Presets are starting points, to be changed by the {@code with} methods; each duration is 1 ms to 1
 * day, and zero never means "off".
 *
 * @param tick the time between gossip rounds, which repair lost writes. A longer tick sends less and repairs later. <p>It costs
 *     {@code fanOut} packets a round while there is news. Without {@code immediateSends} a write reaches n nodes in about log n /
 *     log(fanOut + 1) rounds
 * @param fanOut the number of peers contacted in each round. With more peers, fewer rounds are needed. <p>1 to 16. The packets stay
 *     the same, up to ceil(ln n) + 3, the number that a node sends news to in all
 * @param probeInterval the average time between two probes of a member. A longer interval sends less and detects failures later. <p>A
 *     probe takes 2 packets
 * @param probeTimeout the longest wait for the answer to a direct probe. A longer timeout tolerates slow links and pauses, and detects
 *     failures later. <p>At most {@code probeInterval}. Shorter costs needless indirect probes
 * @param probeTimeoutFloor the shortest wait for the answer to a direct probe. Between this and {@code probeTimeout}, the wait adapts
 *     to each peer's round-trip time. <p>At most {@code probeTimeout}; smoothed mean + 4 * variation, RFC 6298. Timers of this node
 *     that are later than this count as stalls
 * @param indirectProbes the number of members asked to probe a peer that did not answer. With 0, one unanswered probe starts a
 *     suspicion. <p>0 to 16, for 4 packets each. With k of them and loss p a live member is missed in about 2p (4p)^k of the probes
 * @param suspicionAlpha scales the shortest suspicion, which lasts alpha * max(1, log10 n) * {@code probeInterval} with n members. A
 *     higher value gives fewer false positives and later detection. <p>1 to 100
 * @param suspicionBeta an unconfirmed suspicion lasts up to beta times the shortest one. A higher value keeps one slow node from
 *     declaring healthy peers dead. <p>1 to 100; 1 is plain SWIM
 * @param quorumTimeout how long a node that lost its quorum stays SUSPECT_NOT_IN_QUORUM before it becomes NOT_IN_QUORUM. A longer
 *     timeout rides out longer partitions. <p>A shorter one stops the application's work sooner
 */
public record GossipIntervals(
        Duration tick,
        int fanOut,
        Duration probeInterval,
        Duration probeTimeout,
        Duration probeTimeoutFloor,
        int indirectProbes,
        int suspicionAlpha,
        int suspicionBeta,
        Duration quorumTimeout)
        implements PlainData {

    private static final Duration MIN = Duration.ofMillis(1);
    private static final Duration MAX = Duration.ofDays(1);

    /**
     * @throws InvalidValueException when a component is null or out of range, probeTimeout above probeInterval, or
     *     probeTimeoutFloor above probeTimeout
     */
    public GossipIntervals {
        Arguments.inRange(tick, MIN, MAX, "tick");
        Arguments.inRange(fanOut, 1, 16, "fanOut");
        Arguments.inRange(probeInterval, MIN, MAX, "probeInterval");
        Arguments.inRange(probeTimeout, MIN, MAX, "probeTimeout");
        if (probeTimeout.compareTo(probeInterval) > 0) {
            throw new InvalidValueException("probe timeout above the probe interval, probeTimeout=" + probeTimeout
                    + " probeInterval=" + probeInterval);
        }
        Arguments.inRange(probeTimeoutFloor, MIN, MAX, "probeTimeoutFloor");
        if (probeTimeoutFloor.compareTo(probeTimeout) > 0) {
            throw new InvalidValueException("shortest probe timeout above the longest, probeTimeoutFloor="
                    + probeTimeoutFloor + " probeTimeout=" + probeTimeout);
        }
        Arguments.inRange(indirectProbes, 0, 16, "indirectProbes");
        Arguments.inRange(suspicionAlpha, 1, 100, "suspicionAlpha");
        Arguments.inRange(suspicionBeta, 1, 100, "suspicionBeta");
        Arguments.inRange(quorumTimeout, MIN, MAX, "quorumTimeout");
    }

    /** {@return round trips of up to 400 ms: probe 500 ms with timeouts of 100 to 250 ms, longer for far peers, tick 200 ms to 3 peers} */
    public static GossipIntervals lan() {
        return of(200, 3, 500, 250, 100, 3, 6);
    }

    /**
     * {@return longer round trips, or half the traffic at rest: probe 2 s, tick 500 ms to 4 peers. It takes five times as long to notice
     * a frozen member}
     */
    public static GossipIntervals wan() {
        return of(500, 4, 2_000, 1_000, 300, 5, 6);
    }

    /** {@return one machine: probe 250 ms, tick 100 ms to 3 peers} */
    public static GossipIntervals local() {
        return of(100, 3, 250, 100, 50, 3, 6);
    }

    /** {@return the defaults of the Go library: probe 5 s, tick 2 s, suspicion multiplier 5 and no shortening} */
    public static GossipIntervals reference() {
        return of(2_000, 3, 5_000, 200, 200, 5, 1);
    }

    /** {@return the same with another gossip round} */
    public GossipIntervals withTick(final Duration value) {
        final Draft next = new Draft(this);
        next.tick = value;
        return next.finish();
    }

    /** {@return the same with another number of peers per round} */
    public GossipIntervals withFanOut(final int value) {
        final Draft next = new Draft(this);
        next.fanOut = value;
        return next.finish();
    }

    /** {@return the same with another probe interval} */
    public GossipIntervals withProbeInterval(final Duration value) {
        final Draft next = new Draft(this);
        next.probeInterval = value;
        return next.finish();
    }

    /** {@return the same with another longest probe timeout, and with a shortest that is not above it} */
    public GossipIntervals withProbeTimeout(final Duration value) {
        final Draft next = new Draft(this);
        next.probeTimeout = value;
        if (value != null && value.compareTo(probeTimeoutFloor) < 0) {
            next.probeTimeoutFloor = value;
        }
        return next.finish();
    }

    /** {@return the same with another shortest probe timeout} */
    public GossipIntervals withProbeTimeoutFloor(final Duration value) {
        final Draft next = new Draft(this);
        next.probeTimeoutFloor = value;
        return next.finish();
    }

    /** {@return the same with another number of indirect probes} */
    public GossipIntervals withIndirectProbes(final int value) {
        final Draft next = new Draft(this);
        next.indirectProbes = value;
        return next.finish();
    }

    /** {@return the same with another factor of the shortest suspicion} */
    public GossipIntervals withSuspicionAlpha(final int value) {
        final Draft next = new Draft(this);
        next.suspicionAlpha = value;
        return next.finish();
    }

    /** {@return the same with another factor of the longest suspicion} */
    public GossipIntervals withSuspicionBeta(final int value) {
        final Draft next = new Draft(this);
        next.suspicionBeta = value;
        return next.finish();
    }

    /** {@return the same with another quorum timeout} */
    public GossipIntervals withQuorumTimeout(final Duration value) {
        final Draft next = new Draft(this);
        next.quorumTimeout = value;
        return next.finish();
    }

    /** The same components, to be changed one by one. */
    private static final class Draft {
        private Duration tick;
        private int fanOut;
        private Duration probeInterval;
        private Duration probeTimeout;
        private Duration probeTimeoutFloor;
        private int indirectProbes;
        private int suspicionAlpha;
        private int suspicionBeta;
        private Duration quorumTimeout;

        Draft(final GossipIntervals from) {
            tick = from.tick;
            fanOut = from.fanOut;
            probeInterval = from.probeInterval;
            probeTimeout = from.probeTimeout;
            probeTimeoutFloor = from.probeTimeoutFloor;
            indirectProbes = from.indirectProbes;
            suspicionAlpha = from.suspicionAlpha;
            suspicionBeta = from.suspicionBeta;
            quorumTimeout = from.quorumTimeout;
        }

        GossipIntervals finish() {
            return new GossipIntervals(
                    tick,
                    fanOut,
                    probeInterval,
                    probeTimeout,
                    probeTimeoutFloor,
                    indirectProbes,
                    suspicionAlpha,
                    suspicionBeta,
                    quorumTimeout);
        }
    }

    /** {@return {@link #tick} in nanoseconds} */
    public long tickNs() {
        return tick.toNanos();
    }

    /** {@return {@link #probeInterval} in nanoseconds} */
    public long probeIntervalNs() {
        return probeInterval.toNanos();
    }

    /** {@return {@link #probeTimeout} in nanoseconds} */
    public long probeTimeoutNs() {
        return probeTimeout.toNanos();
    }

    /** {@return {@link #probeTimeoutFloor} in nanoseconds} */
    public long probeTimeoutFloorNs() {
        return probeTimeoutFloor.toNanos();
    }

    /** {@return {@link #quorumTimeout} in nanoseconds} */
    public long quorumTimeoutNs() {
        return quorumTimeout.toNanos();
    }

    private static GossipIntervals of(
            final int tickMs,
            final int fanOut,
            final int probeMs,
            final int timeoutMs,
            final int floorMs,
            final int alpha,
            final int beta) {
        return new GossipIntervals(
                Duration.ofMillis(tickMs),
                fanOut,
                Duration.ofMillis(probeMs),
                Duration.ofMillis(timeoutMs),
                Duration.ofMillis(floorMs),
                3,
                alpha,
                beta,
                Duration.ofMinutes(1));
    }
}

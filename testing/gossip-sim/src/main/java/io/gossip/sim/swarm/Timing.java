package io.gossip.sim.swarm;

import io.gossip.GossipIntervals;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/** The timers of a run, and the bounds that the checks derive from them. A {@code toleratedPause} of zero stands for the default. */
record Timing(GossipIntervals intervals, Duration toleratedPause, Duration probation) {
    private static final GossipIntervals LAN = GossipIntervals.lan();

    static Timing of(final GossipIntervals intervals) {
        return new Timing(intervals, Duration.ZERO, Duration.ofMinutes(1));
    }

    /** Draws a preset for two seeds in three, and otherwise each timer on its own. */
    static Timing draw(final RandomGenerator random) {
        final GossipIntervals preset = Draw.oneOf(
                random,
                List.of(LAN, LAN, LAN, GossipIntervals.wan(), GossipIntervals.local(), GossipIntervals.reference()));
        return new Timing(
                random.nextInt(3) > 0 ? preset : drawIntervals(random),
                random.nextInt(4) > 0 ? Duration.ZERO : Draw.millis(random, 100, 20_000),
                Draw.millis(random, 500, 120_000));
    }

    private static GossipIntervals drawIntervals(final RandomGenerator random) {
        final long probeMillis = Draw.between(random, 100, 5_000);
        final long timeoutMillis = Draw.between(random, probeMillis / 10, probeMillis);
        return new GossipIntervals(
                Draw.millis(random, probeMillis / 10, Math.min(3_000, 4 * probeMillis)),
                (int) Draw.between(random, 1, 16),
                Duration.ofMillis(probeMillis),
                Duration.ofMillis(timeoutMillis),
                Draw.millis(random, timeoutMillis / 4, timeoutMillis),
                (int) Draw.between(random, 1, 17) - 1,
                (int) Draw.between(random, 1, 10),
                (int) Draw.between(random, 1, 10),
                Draw.millis(random, 1, 120_000));
    }

    /** Returns the longest round trip that the manual allows for these timers. */
    int maxRoundTripMillis() {
        return (int) Math.min(
                intervals.probeInterval().toMillis() * 4 / 5,
                intervals.probeTimeout().toMillis() * 8 / 5);
    }

    /** Returns the time without answers after which a node has no quorum. */
    Duration silence() {
        final Duration suspicion = intervals.probeInterval().multipliedBy(intervals.suspicionAlpha());
        return Collections.max(List.of(suspicion, toleratedPause))
                .plus(intervals.probeInterval().multipliedBy(2));
    }

    /** Returns the time {@code max} of docs/protocol.md. */
    Duration longestSuspicion(final int members) {
        final double intervalCount =
                intervals.suspicionBeta() * intervals.suspicionAlpha() * Math.max(1, StrictMath.log10(members));
        return Duration.ofNanos(Math.round(intervalCount * (double) intervals.probeIntervalNs()));
    }

    /** Returns about how many times longer a run lasts than with {@code lan()}. Workloads lower their rates by this factor. */
    int slowdown() {
        return (int) Math.max(1, silence().dividedBy(of(LAN).silence()));
    }

    /** Converts a bound of {@code lan()} that consists of gossip rounds and probes. It never shrinks, because some timers are constant. */
    Duration ofRounds(final Duration lanBound) {
        return stretch(lanBound, 1);
    }

    /** Converts a bound of {@code lan()} that also includes suspicions. */
    Duration ofSuspicions(final Duration lanBound) {
        final double alpha = (double) intervals.suspicionAlpha() / LAN.suspicionAlpha();
        final double beta = (double) intervals.suspicionBeta() / LAN.suspicionBeta();
        return stretch(lanBound, Math.max(1, alpha) * Math.max(1, beta)).plus(toleratedPause);
    }

    private Duration stretch(final Duration lanBound, final double probeFactor) {
        final double factor = Math.max(
                (double) intervals.tickNs() / LAN.tickNs(),
                probeFactor * intervals.probeIntervalNs() / LAN.probeIntervalNs());
        return Duration.ofMillis(Math.round(lanBound.toMillis() * Math.max(1, factor)));
    }
}

package io.gossip.sim.swarm;

import io.gossip.GossipIntervals;
import io.gossip.MembershipMode;
import io.gossip.MessageLimits;
import io.gossip.Retention;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.sim.network.NetworkLimits;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.random.RandomGenerator;

/** Draws each setting from the whole range that can work in a run of minutes. */
final class SettingRanges {
    /** The largest cluster that runs the standard workloads. */
    private static final int MAX_SMALL = 12;

    /** To keep its seed cheap, a larger cluster has the default timers, only brief incidents and no {@link RecoveryCheck}. */
    static final int MAX_MEDIUM = 40;

    /** The places in the member table for onlookers and joiners. */
    private static final int SPARE_OWNERS = 4;

    // The least forgetAfter that causes no warning. The second bound applies with keys.
    private static final int MIN_FORGET_PROBES = 10;
    private static final long MIN_FORGET_ROUND_TRIPS = 30;

    private SettingRanges() {}

    /** Returns new settings for the network of the given ones. */
    static SwarmSettings draw(
            final RandomGenerator random,
            final SwarmSettings plain,
            final OptionalInt fixedNodes,
            final boolean isLight) {
        final int large = (int) Draw.between(random, 16, 120);
        final int nodes = fixedNodes.orElse(random.nextInt(12) == 0 && isLight ? large : plain.nodes());
        final Timing timing = nodes > MAX_MEDIUM ? Timing.of(GossipIntervals.lan()) : Timing.draw(random);
        final boolean isEncrypted = random.nextInt(3) == 0;
        final Retention retention =
                random.nextBoolean() ? Retention.defaults() : drawRetention(random, timing, isEncrypted);
        final long minBudget = !isLight ? 500_000 : nodes > MAX_SMALL ? 64_000 : 16_000;
        return new SwarmSettings(
                nodes,
                random.nextInt(3) > 0 ? MembershipMode.MANAGED : MembershipMode.OPEN,
                retention,
                drawLimits(random, nodes, plain.network(), isLight),
                plain.network(),
                timing,
                isLight && random.nextBoolean() ? drawMessageLimits(random) : MessageLimits.defaults(),
                Optional.of(Draw.millis(random, 1_000, 300_000)).filter(time -> random.nextInt(4) == 0),
                random.nextInt(3) > 0 ? 0 : (int) Draw.between(random, minBudget, 1 << 30),
                plain.immediateSends(),
                isEncrypted,
                plain.reportsConnections(),
                random.nextBoolean() ? Duration.ZERO : Draw.millis(random, 1, 1_000));
    }

    private static Retention drawRetention(
            final RandomGenerator random, final Timing timing, final boolean isEncrypted) {
        final long minMillis = Math.max(
                MIN_FORGET_PROBES * timing.intervals().probeInterval().toMillis(),
                isEncrypted ? MIN_FORGET_ROUND_TRIPS * timing.maxRoundTripMillis() : 0);
        final Duration forgetAfter = Draw.millis(random, minMillis, 600_000);
        return new Retention(
                Draw.millis(random, 100, forgetAfter.toMillis()), forgetAfter, Draw.millis(random, 100, 120_000));
    }

    private static StoreLimits drawLimits(
            final RandomGenerator random, final int nodes, final NetworkLimits network, final boolean isLight) {
        final int owners = (int) Draw.between(random, nodes + SPARE_OWNERS, 1_000_000);
        return new StoreLimits(
                (int) Draw.between(random, 32, StoreKey.MAX_LENGTH),
                (int) Draw.between(random, isLight ? 64 : 1_024, network.maxReliableLength() - (5 << 10)),
                (int) Draw.between(random, 200, isLight ? 1_000_000 : 5_000),
                owners,
                (int) Draw.between(random, SPARE_OWNERS, owners),
                Draw.between(random, 1, 1L << 40),
                Draw.between(random, isLight ? 1 << 20 : 64 << 20, 1L << 36));
    }

    private static MessageLimits drawMessageLimits(final RandomGenerator random) {
        return MessageLimits.defaults()
                .withEventSlots((int) Draw.between(random, 1, 150))
                .withEventBytes((int) Draw.between(random, 1_024, 64 << 20))
                .withKeepEvents(Draw.millis(random, 1_000, 60_000))
                .withMaxLength((int) Draw.between(random, 16, 1_000_000))
                .withQueueLength((int) Draw.between(random, 1, 1 << 20))
                .withQueueBytes((int) Draw.between(random, 1_024, 64 << 20))
                .withBytesPerSecond(Draw.between(random, 1_024, 1L << 33));
    }
}

package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Named.named;

import io.gossip.GossipIntervals;
import io.gossip.MessageLimits;
import io.gossip.NodeConfig;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.Question;
import io.gossip.Retention;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.core.seal.SealKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualClusterBuilder;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.network.NetworkLimits;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs a cluster with one setting at an end of its accepted range. The simulator fails if a node throws or spins. */
@Tag("long")
class SettingEndsSimulation {
    private static final GossipIntervals LAN = GossipIntervals.lan();
    private static final StoreLimits LIMITS = StoreLimits.defaults();
    private static final MessageLimits MESSAGES = MessageLimits.defaults();
    private static final Duration SHORTEST = ofMillis(1);
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration DECADE = Duration.ofDays(3_650);
    private static final StoreKey<String> KEY = StoreKey.utf8("k");
    private static final Question<String, String> ECHO = Question.utf8("e");

    interface Setting extends UnaryOperator<VirtualClusterBuilder> {}

    private static Named<Setting> of(final GossipIntervals intervals) {
        return named(intervals.toString(), builder -> builder.intervals(intervals));
    }

    private static Named<Setting> of(final StoreLimits limits) {
        return named(limits.toString(), builder -> builder.storeLimits(limits));
    }

    private static Named<Setting> of(final MessageLimits limits) {
        return named(limits.toString(), builder -> builder.messageLimits(limits));
    }

    private static Named<Setting> of(final Retention retention) {
        return of(retention.toString(), config -> config.retention(retention));
    }

    private static Named<Setting> of(final String name, final Consumer<NodeConfig.Builder> change) {
        return named(name, builder -> builder.configure(change));
    }

    static Stream<Named<Setting>> workable() {
        return Stream.of(
                of(LAN.withTick(SHORTEST)),
                of(LAN.withTick(DAY)),
                of(LAN.withFanOut(1)),
                of(LAN.withFanOut(16)),
                of(LAN.withProbeInterval(DAY)),
                of(LAN.withProbeTimeout(SHORTEST)),
                of(LAN.withProbeTimeout(SHORTEST).withProbeInterval(SHORTEST)),
                of(LAN.withProbeTimeoutFloor(SHORTEST)),
                of(LAN.withIndirectProbes(0)),
                of(LAN.withIndirectProbes(16)),
                of(LAN.withSuspicionAlpha(1)),
                of(LAN.withSuspicionAlpha(100)),
                of(LAN.withSuspicionBeta(1)),
                of(LAN.withSuspicionBeta(100)),
                of(LAN.withQuorumTimeout(SHORTEST)),
                of(LAN.withQuorumTimeout(DAY)),
                of(new GossipIntervals(DAY, 16, DAY, DAY, DAY, 16, 100, 100, DAY)),
                of(new Retention(SHORTEST, DAY, DAY)),
                of(new Retention(DAY, DAY, SHORTEST)),
                of(new Retention(DECADE, DECADE, DECADE)),
                of(LIMITS.withMaxKeyLength(1)),
                of(LIMITS.withMaxValueLength(0)),
                of(LIMITS.withMaxValueLength(16 << 20)),
                of(LIMITS.withMaxKeysPerOwner(1)),
                of(LIMITS.withMaxKeysPerOwner(1_000_000)),
                of(LIMITS.withMaxOwners(1_000_000)),
                of(LIMITS.withMaxUndeclaredOwners(0)),
                of(LIMITS.withMaxUndeclaredOwners(1_000_000)),
                of(LIMITS.withMaxVersionJump(1)),
                of(LIMITS.withMaxVersionJump(1L << 40)),
                of(LIMITS.withMaxMemory(1 << 20)),
                of(LIMITS.withMaxMemory(1L << 36)),
                of(MESSAGES.withEventSlots(0)),
                of(MESSAGES.withEventSlots(1_000)),
                of(MESSAGES.withEventBytes(1_024)),
                of(MESSAGES.withEventBytes(64 << 20)),
                of(MESSAGES.withKeepEvents(ofSeconds(1))),
                of(MESSAGES.withKeepEvents(DAY)),
                of(MESSAGES.withMaxLength(1)),
                of(MESSAGES.withMaxLength(1_000_000)),
                of(MESSAGES.withQueueLength(1)),
                of(MESSAGES.withQueueLength(1 << 20)),
                of(MESSAGES.withQueueBytes(1_024)),
                of(MESSAGES.withQueueBytes(64 << 20)),
                of(MESSAGES.withBytesPerSecond(1_024)),
                of(MESSAGES.withBytesPerSecond(1L << 33)),
                of("lowest byteBudget", config -> config.byteBudget(4_096)),
                of("highest byteBudget", config -> config.byteBudget(1 << 30)),
                of("shortest probation", config -> config.probation(SHORTEST)),
                of("longest probation", config -> config.probation(Duration.ofDays(365))),
                of("lowest expectedMembers", config -> config.expectedMembers(0)),
                named("highest maxByteBudget", builder -> builder.maxByteBudget(1 << 30)),
                named("shortest writeLinger", builder -> builder.writeLinger(Duration.ofNanos(1))),
                named("longest writeLinger", builder -> builder.writeLinger(Duration.ofSeconds(1))),
                named("shortest toleratedPause", builder -> builder.toleratedPause(SHORTEST)),
                named("longest toleratedPause", builder -> builder.toleratedPause(Duration.ofHours(1))),
                named("shortest forgetFailedAfter", builder -> builder.forgetFailedAfter(ofSeconds(1))),
                named("longest forgetFailedAfter", builder -> builder.forgetFailedAfter(DECADE)));
    }

    static Stream<Named<Setting>> unworkable() {
        return Stream.of(
                of(new Retention(SHORTEST, SHORTEST, DAY)),
                of(LIMITS.withMaxOwners(1)),
                of("highest expectedMembers", config -> config.expectedMembers(1_000_000)));
    }

    /** Returns a running cluster without keys, and one with keys. */
    private static List<VirtualCluster> start(final Setting setting) {
        final VirtualClusterBuilder builder = setting.apply(VirtualCluster.builder()
                .link(LinkModel.fixed(Duration.ofNanos(50_000)))
                .networkLimits(new NetworkLimits(1_400, 17 << 20, 256, 32 << 20)));
        final List<VirtualCluster> clusters = List.of(
                builder.start(), builder.keys(new SealKey(new byte[32]).text()).start());
        clusters.forEach(cluster -> cluster.run(ofSeconds(3)));
        return clusters;
    }

    @ParameterizedTest
    @MethodSource("workable")
    void shouldReplicateAnswerAndStop(final Setting setting) {
        for (final VirtualCluster cluster : start(setting)) {
            cluster.write("n0", KEY, "");
            cluster.node("n1").messenger().answer(ECHO, asked -> asked.answer("a"));
            final CompletableFuture<String> answer =
                    cluster.node("n0").messenger().ask(NodeId.of("n1"), ECHO, "q", ofSeconds(2));
            cluster.run(ofSeconds(2));

            assertTrue(cluster.views().allHold("n0", KEY, ""));
            assertEquals("a", answer.getNow("no answer"));

            // A failure starts the remaining timers. One that overflows would fire at once.
            cluster.crash("n2");
            cluster.run(ofSeconds(5));
            assertTrue(cluster.views().allSee("n0", NodeStatus.UP));
            assertStops(cluster);
        }
    }

    @ParameterizedTest
    @MethodSource("unworkable")
    void shouldStartAndStopWhenTheClusterCannotWork(final Setting setting) {
        start(setting).forEach(SettingEndsSimulation::assertStops);
    }

    private static void assertStops(final VirtualCluster cluster) {
        final Duration deadline = cluster.elapsed().plusSeconds(3);
        cluster.node("n0").gossiper().stop(ofSeconds(2));

        assertFalse(cluster.node("n0").isRunning());
        assertTrue(cluster.elapsed().compareTo(deadline) < 0);
    }

    /** The check for silence pings a paused peer for as long as the pause is tolerated. */
    @Test
    void shouldNotFloodAPausedPeerWhenTheProbeTimeoutFloorIsLow() {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(2)
                .seed(1)
                .intervals(LAN.withProbeTimeoutFloor(ofMillis(10)))
                .toleratedPause(ofSeconds(10))
                .start();
        cluster.run(ofSeconds(10));

        cluster.pause("n1");

        for (int second = 0; second < 12; second++) {
            final long before = cluster.traffic("n0", Lane.BEST_EFFORT).packetsSent();
            cluster.run(ofSeconds(1));
            final long sent = cluster.traffic("n0", Lane.BEST_EFFORT).packetsSent() - before;
            assertTrue(sent <= 200, "sent=" + sent);
        }
    }
}

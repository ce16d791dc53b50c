package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipEvent;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A long or narrow path slows down only its own member, and a path that has become longer is not mistaken for a congested one. */
@Tag("long")
class UnequalLinksSimulation {
    private static final StoreKey<Long> STEP = StoreKey.int64("step");
    private static final int STEPS = 4_000;
    private static final int STEP_MILLIS = 5;

    /** The lag at which a node reports the problem {@code replica-behind}. */
    private static final long BEHIND_MILLIS = 10_000;

    /** The 99th percentiles of the age of a value, and the number of DOWN verdicts. */
    private record Result(long healthyMillis, long weakMillis, long failures) {}

    @Test
    void shouldKeepValuesFreshWhenOneMemberBecomesRemote() {
        for (final long seed : Seeds.few(1)) {
            final Result result = run(seed, cluster -> cluster.link("n4", LinkModel.fixed(Duration.ofMillis(30))));

            assertTrue(
                    result.healthyMillis() <= 20 && result.weakMillis() <= 500 && result.failures() == 0,
                    seed + ": " + result);
        }
    }

    /**
     * The narrow member acknowledges nothing that follows a gap, so in some seeds a sender sees only timeouts. The records change faster
     * than their chunks arrive, so the age of its values varies by seconds between seeds.
     */
    @Test
    void shouldDeclareNoMemberDownAndKeepReplicatingWhenOneHasANarrowLink() {
        final long[] seeds = Seeds.few(9);
        final long[] ages = new long[seeds.length];
        for (int i = 0; i < seeds.length; i++) {
            final Result result = run(seeds[i], cluster -> cluster.bandwidth("n4", Bandwidth.ofKilobits(480)));

            assertTrue(
                    result.healthyMillis() <= 20 && result.weakMillis() < BEHIND_MILLIS && result.failures() == 0,
                    seeds[i] + ": " + result);
            ages[i] = result.weakMillis();
        }
        Arrays.sort(ages);
        System.out.println("ages on the narrow member, ms: " + Arrays.toString(ages));
        assertTrue(ages[ages.length / 2] <= 5_000, "the median is too old, ages=" + Arrays.toString(ages));
    }

    @ParameterizedTest
    @ValueSource(ints = {60, 660})
    void shouldDetectAFreezePromptlyWhenRoundTripsHaveRisenForGood(final int secondsSinceRise) {
        for (final long seed : Seeds.few(2)) {
            final VirtualCluster cluster =
                    VirtualCluster.builder().nodes(8).seed(seed).start();
            cluster.run(Duration.ofSeconds(30));
            cluster.link(LinkModel.fixed(Duration.ofMillis(55)));
            cluster.run(Duration.ofSeconds(secondsSinceRise));

            cluster.pause("n5");

            cluster.await("n5 is down", () -> cluster.views().allSee("n5", NodeStatus.DOWN), Duration.ofMillis(3_500));
        }
    }

    private static Result run(final long seed, final Consumer<VirtualCluster> weaken) {
        final VirtualCluster cluster =
                VirtualCluster.builder().nodes(5).seed(seed).start();
        cluster.run(Duration.ofSeconds(15));
        weaken.accept(cluster);
        final long[] healthy = new long[STEPS];
        final long[] weak = new long[STEPS];
        for (int i = 0; i < STEPS; i++) {
            final long step = i;
            for (int writer = 0; writer < 4; writer++) {
                cluster.node("n" + writer)
                        .store()
                        .updateSelf(batch -> batch.put(StoreKey.bytes("k" + step % 100), new byte[64])
                                .put(STEP, step));
            }
            cluster.run(Duration.ofMillis(STEP_MILLIS));
            healthy[i] = ageMillis(cluster.node("n" + (1 + i % 3)), step);
            weak[i] = ageMillis(cluster.node("n4"), step);
        }
        Arrays.sort(healthy);
        Arrays.sort(weak);
        final long failures = cluster.nodes().stream()
                .flatMap(node -> node.events().stream())
                .filter(seen -> seen.event() instanceof GossipEvent.MemberFailed)
                .count();
        return new Result(healthy[STEPS / 100 * 99], weak[STEPS / 100 * 99], failures);
    }

    private static long ageMillis(final VirtualNode reader, final long step) {
        return STEP_MILLIS * (step - reader.store().value(NodeId.of("n0"), STEP).orElse(0L));
    }
}

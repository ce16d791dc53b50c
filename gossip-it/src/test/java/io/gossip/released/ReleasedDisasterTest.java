package io.gossip.released;

import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.Retention;
import io.gossip.StoreKey;
import io.gossip.released.MixedCluster.Node;
import io.gossip.released.MixedCluster.Plan;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Many members are gone at once. Where half of all are still of a release, the others fare no worse than among nodes of the release alone. */
@Tag("long")
class ReleasedDisasterTest {
    private static final int STEP_MS = 5;
    private static final int STEPS_BETWEEN_WRITES = 10;
    private static final int WRITES = 80;
    private static final int LIMIT_MS = 120_000;
    private static final Duration LIMIT = Duration.ofHours(2);
    /** The dead are forgotten within minutes. */
    private static final Retention RETENTION =
            new Retention(Duration.ofMinutes(1), Duration.ofMinutes(5), Duration.ofMinutes(1));

    private final Comparison givenUp = new Comparison("ms until all others have given up the quorum");
    private final Comparison known = new Comparison("ms until all others know all that are gone");
    private final Comparison writes = new Comparison("ms that a write among the others takes meanwhile");
    private ReleasedCore released;

    @BeforeEach
    void findRelease() throws IOException {
        released = ReleasedCore.of(ReleasedBuild.findOrSkip(Release.SECOND));
    }

    private static void cutOff(final MixedCluster cluster, final int count) {
        final Set<NodeAddress> island = new HashSet<>();
        cluster.nodes.subList(0, count).forEach(node -> island.add(node.address()));
        cluster.network.network().faults().partition(List.of(island));
    }

    private record OpenWrite(NodeId writer, StoreKey<String> key, int sinceMs) {
        boolean isHeldBy(final List<Node> nodes) {
            return nodes.stream()
                    .allMatch(node -> node.store().value(writer, key).isPresent());
        }
    }

    /** Looks at all but the first, which are gone. */
    private void watch(final MixedCluster cluster, final int gone, final boolean isMixed) {
        final List<Node> left = cluster.nodes.subList(gone, cluster.nodes.size());
        final List<OpenWrite> open = new ArrayList<>();
        int count = 0;
        boolean isGivenUp = false;
        boolean isKnown = false;
        for (int ms = 0; ms < LIMIT_MS && !(isGivenUp && isKnown && count == WRITES && open.isEmpty()); ms += STEP_MS) {
            if (ms == count * STEPS_BETWEEN_WRITES * STEP_MS && count < WRITES) {
                final Node writer = left.get(count % left.size());
                final StoreKey<String> key = StoreKey.utf8("key" + count++);
                writer.store().updateSelf(key, "v");
                open.add(new OpenWrite(writer.id(), key, ms));
            }
            cluster.network.run(Duration.ofMillis(STEP_MS));
            final int nowMs = ms + STEP_MS;
            open.removeIf(write -> {
                final boolean isDone = write.isHeldBy(left);
                if (isDone) {
                    writes.add(isMixed, nowMs - write.sinceMs());
                }
                return isDone;
            });
            if (!isGivenUp && left.stream().noneMatch(Node::isUp)) {
                isGivenUp = true;
                givenUp.add(isMixed, nowMs);
            }
            if (!isKnown && left.stream().allMatch(node -> node.dead() == gone)) {
                isKnown = true;
                known.add(isMixed, nowMs);
            }
        }
    }

    /** @param shares of the writes that are compared */
    private void assertNoWorse(final double... shares) {
        givenUp.assertNoWorse(1);
        known.assertNoWorse(1);
        writes.assertNoWorse(shares);
    }

    @Test
    void shouldKnowNoLaterThatMostAreKilled() {
        Comparison.forEachSeed(1, (isMixed, seed) -> {
            final MixedCluster cluster = new MixedCluster(released, isMixed, Plan.open(100, seed));
            cluster.nodes.subList(0, 90).forEach(node -> node.kill().run());
            watch(cluster, 90, isMixed);
        });
        assertNoWorse(0.5, 1);
    }

    @Test
    void shouldKnowNoLaterThatMostAreCutOff() {
        Comparison.forEachSeed(1, (isMixed, seed) -> {
            final MixedCluster cluster = new MixedCluster(released, isMixed, Plan.open(100, seed));
            cutOff(cluster, 60);
            watch(cluster, 60, isMixed);
        });
        assertNoWorse(0.5, 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5, 9})
    void shouldGiveUpTheQuorumNoLaterInTheSmallerHalf(final int nodes) {
        Comparison.forEachSeed(4, (isMixed, seed) -> {
            final MixedCluster cluster =
                    new MixedCluster(released, isMixed, new Plan(nodes, MembershipMode.MANAGED, seed, builder -> {}));
            // Now most of them are of one build, now of the other.
            final boolean isFirst = seed % 2 == 0;
            cutOff(cluster, isFirst ? nodes / 2 : nodes / 2 + 1);
            final List<Node> smaller =
                    isFirst ? cluster.nodes.subList(0, nodes / 2) : cluster.nodes.subList(nodes / 2 + 1, nodes);
            final Duration took = cluster.network.await(
                    "the smaller half gives up the quorum",
                    () -> smaller.stream().noneMatch(Node::isUp),
                    LIMIT);
            givenUp.add(isMixed, (double) took.toMillis());
        });
        givenUp.assertNoWorse(0.5, 1);
    }

    /** The only seed is gone, and so are sixty others that were there once. */
    @Test
    void shouldFindEachOtherNoLaterAfterManyHaveGone() {
        final Comparison healed = new Comparison("ms until a partition heals after sixty others have gone");
        Comparison.forEachSeed(1, (isMixed, seed) -> {
            final MixedCluster cluster = new MixedCluster(
                    released, isMixed, new Plan(5, MembershipMode.OPEN, seed, builder -> builder.retention(RETENTION)));
            for (int i = 0; i < 60; i++) {
                cluster.add(5 + i);
                if (i % 10 == 9) {
                    cluster.network.run(Duration.ofSeconds(3));
                    cluster.nodes
                            .subList(i - 4, i + 6)
                            .forEach(node -> node.kill().run());
                    cluster.network.run(Duration.ofSeconds(8));
                }
            }
            cluster.nodes.get(0).kill().run();
            cluster.network.run(Duration.ofMinutes(12));
            cutOff(cluster, 3);
            cluster.network.run(Duration.ofMinutes(2));
            cluster.network.heal();
            final List<Node> living = cluster.nodes.subList(1, 5);
            final Duration took = cluster.network.await(
                    "all see all",
                    () -> living.stream()
                            .allMatch(node -> node.store().view().up().size() == living.size()),
                    LIMIT);
            healed.add(isMixed, (double) took.toMillis());
        });
        healed.assertNoWorse(1);
    }
}

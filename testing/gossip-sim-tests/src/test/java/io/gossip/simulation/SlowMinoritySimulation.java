package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipStore;
import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LatencyShape;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs one workload twice, with an impaired minority and with that minority crashed, and compares what the healthy members achieve. The
 * minority is one voter and one other member of seven. Both offer shards and stand for election.
 */
@Tag("long")
class SlowMinoritySimulation {
    private static final List<String> MINORITY = List.of("n2", "n6");
    private static final List<String> HEALTHY = List.of("n0", "n1", "n3", "n4", "n5");
    private static final StoreKey<Long> TIME = StoreKey.int64("time");
    private static final Question<String, String> ECHO = Question.utf8("echo");
    private static final int SHARDS = 14;
    private static final int STEPS = 600;
    /** Locks are costly to simulate, so their contention ends earlier. */
    private static final int LOCK_STEPS = 250;

    private static final long STEP_MS = 100;
    private static final long LEASE_MS = 3_000;

    /** Others take over an expired lease when the slow member's record says so. Its request and reply each wait in a full queue. */
    private static final long RECORD_MS = 2 * 500;

    /** A crashed member loses its leases once. A slow one withdraws after its second loss, and may have begun a third term by then. */
    private static final int LOSSES = 3;

    /** The age of values is a mean over all pairs of healthy members, and the time without a holder is a sum over all shards. */
    private record Result(long ageMs, int answers, int locks, long unheldMs, int moves, int leaders, int downs) {}

    static long[] seeds() {
        return Seeds.dear(3);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldHarmTheHealthyNoMoreThanACrash(final long seed) {
        final Result crashed = new Run(seed).measure(VirtualCluster::crash);
        final Result slow = new Run(seed).measure(impairment(seed));
        final String both = "seed=" + seed + " slow=" + slow + " crashed=" + crashed;
        // Each of the minority's members has two shards.
        final long exposed = 2L * MINORITY.size();
        assertTrue(slow.ageMs <= crashed.ageMs + STEP_MS, both);
        assertTrue(slow.answers >= 0.99 * crashed.answers, both);
        assertTrue(slow.locks >= 0.9 * crashed.locks, both);
        assertTrue(slow.unheldMs <= crashed.unheldMs + LOSSES * exposed * (LEASE_MS + RECORD_MS), both);
        assertTrue(slow.moves <= crashed.moves + 2 * LOSSES * exposed, both);
        assertTrue(slow.leaders <= crashed.leaders + LOSSES, both);
        assertEquals(0, slow.downs, both);
    }

    /** Consecutive seeds make the minority slow, jittery and narrowly connected in turn. */
    private static BiConsumer<VirtualCluster, String> impairment(final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final Duration delay = Duration.ofMillis(random.nextInt(50, 600));
        final Bandwidth narrow = Bandwidth.ofKilobits(random.nextInt(32, 256));
        return switch (Math.floorMod(seed, 3)) {
            case 0 -> (cluster, id) -> cluster.link(id, LinkModel.fixed(delay));
            case 1 ->
                (cluster, id) ->
                        cluster.link(id, LinkModel.of(delay.dividedBy(4), delay.multipliedBy(2), LatencyShape.UNIFORM));
            default -> (cluster, id) -> cluster.bandwidth(id, narrow);
        };
    }

    private static final class Run {
        private final LeaseCluster leases;
        private final VirtualCluster cluster;
        private final TermLog shards = new TermLog();
        private final TermLog leaders = new TermLog();
        private final long seed;
        private long ageMs;
        private long unheldMs;
        private int answers;
        private int downs;

        Run(final long seed) {
            this.seed = seed;
            leases = new LeaseCluster(HEALTHY.size() + MINORITY.size(), seed);
            cluster = leases.cluster;
            for (final VirtualNode node : cluster.nodes()) {
                leases.duties(node.id().value()).offer("orders", SHARDS, shards);
                // The name decides which member leads first.
                leases.duties(node.id().value()).offer("leader-" + seed, leaders);
                node.messenger().answer(ECHO, asked -> asked.answer(asked.value()));
            }
            leases.run(10);
            shards.pollBegun();
            leaders.pollBegun();
        }

        Result measure(final BiConsumer<VirtualCluster, String> fault) {
            final long startMs = cluster.elapsed().toMillis();
            MINORITY.forEach(id -> fault.accept(cluster, id));
            final LockContention locks = new LockContention(leases, seed);
            final Duration timeout =
                    Duration.ofMillis(List.of(10_000, 0, 100, 1_000).get(Math.floorMod(seed, 4)));
            List.of("n0", "n1", "n3").forEach(id -> locks.contend(id, timeout));
            for (int step = 0; step < STEPS; step++) {
                if (step == LOCK_STEPS) {
                    locks.stop();
                }
                final long nowMs = cluster.elapsed().toMillis() - startMs;
                HEALTHY.forEach(id -> cluster.write(id, TIME, nowMs));
                final Object _ = cluster.node(HEALTHY.get(step % HEALTHY.size()))
                        .messenger()
                        .ask(NodeId.of(HEALTHY.get((step + 1) % HEALTHY.size())), ECHO, "", Duration.ofMillis(STEP_MS))
                        .thenRun(() -> answers++);
                cluster.run(Duration.ofMillis(STEP_MS));
                HEALTHY.forEach(id -> observe(cluster.node(id).store(), nowMs));
                unheldMs += (SHARDS - shards.held()) * STEP_MS;
            }
            final int samples = STEPS * HEALTHY.size() * (HEALTHY.size() - 1);
            return new Result(
                    ageMs / samples, answers, locks.grants(), unheldMs, shards.pollBegun(), leaders.pollBegun(), downs);
        }

        private void observe(final GossipStore store, final long writtenMs) {
            for (final String id : HEALTHY) {
                ageMs += writtenMs - store.value(NodeId.of(id), TIME).orElse(0L);
                downs += store.view().members().get(NodeId.of(id)).status().countsAsUp() ? 0 : 1;
            }
        }
    }
}

package io.gossip.sim.swarm;

import io.gossip.ClusterView;
import io.gossip.MessageLimits;
import io.gossip.NodeHealth;
import io.gossip.sim.VirtualNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Compares a cluster whose past has expired with its twin, a new cluster with the same members, settings and links. */
final class TwinComparison {
    /** Evidence of having been cut off lasts for 15 minutes, whatever the retention. */
    private static final String LASTING_PROBLEM = "quorum-regained";

    private static final Duration WARM_UP = Duration.ofMinutes(1);
    private static final Duration JOIN_TOLERANCE = Duration.ofSeconds(2);

    /** Equal records occupy more or less memory, depending on when their logs were last compacted. */
    private static final int MEMORY_TOLERANCE = 2;

    /** An event slot stays in its record once it has been used. This covers its entry, its index and their share of the log's free space. */
    private static final long BYTES_PER_EVENT_SLOT = 128;

    private TwinComparison() {}

    static void check(final SwarmRun aged, final PastWorkload workload) {
        aged.note("compare with a new cluster");
        final SwarmRun twin = aged.startTwin();
        final PastWorkload twinWorkload = new PastWorkload(twin);
        twinWorkload.pass(WARM_UP);
        IdleTraffic.check(aged);
        twin.cluster().run(MessageLimits.defaults().keepEvents());
        for (final VirtualNode node : aged.members()) {
            compare(aged, node, twin.cluster().node(node.id().value()));
        }
        final Duration limit = timeUntilReady(twin, twinWorkload, WARM_UP).plus(JOIN_TOLERANCE);
        timeUntilReady(aged, workload, limit);
    }

    private static void compare(final SwarmRun run, final VirtualNode aged, final VirtualNode fresh) {
        if (!describe(aged).equals(describe(fresh))) {
            run.fail(aged.id() + " has " + describe(aged) + ", but in a new cluster " + describe(fresh));
        }
        final long bytes = aged.node().replica().usedMemory();
        final long freshBytes = fresh.node().replica().usedMemory();
        final long slotBytes =
                BYTES_PER_EVENT_SLOT * MessageLimits.defaults().eventSlots() * (run.settings.nodes() - 1);
        if (bytes > MEMORY_TOLERANCE * freshBytes + slotBytes) {
            run.fail("the replicas on " + aged.id() + " take " + bytes + " bytes, but in a new cluster " + freshBytes);
        }
    }

    private static String describe(final VirtualNode node) {
        final ClusterView view = node.store().view();
        final List<String> problems = node.gossiper().health().problems().stream()
                .map(NodeHealth.Problem::code)
                .filter(code -> !code.equals(LASTING_PROBLEM))
                .sorted()
                .toList();
        return "members=" + new TreeSet<>(view.members().keySet()) + " records="
                + node.node().replica().heldCount() + " quorum=" + view.quorum().members() + " problems=" + problems;
    }

    /** Restarts the last member, which then joins without any state. Unlike a new id, that also works in MANAGED membership. */
    private static Duration timeUntilReady(final SwarmRun run, final PastWorkload workload, final Duration limit) {
        final VirtualNode joiner = run.cluster().node("n" + (run.settings.nodes() - 1));
        workload.leave(joiner);
        workload.start(joiner.id().value());
        return workload.await(
                () -> Optional.of("the joiner " + joiner.id() + " is not ready")
                        .filter(text -> !joiner.gossiper().health().ready()
                                || !joiner.gossiper().awaitRecords(Duration.ZERO)),
                limit);
    }
}

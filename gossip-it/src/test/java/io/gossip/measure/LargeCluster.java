package io.gossip.measure;

import io.gossip.ClusterView;
import io.gossip.GossipIntervals;
import io.gossip.Gossiper;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;

/**
 * Sixty nodes in this process and four in processes of their own: how long a write takes to all of them, how long until all know
 * of one that was killed or frozen, and whether anybody is suspected while nothing happens. Arguments: nodes in this process (60),
 * in others (4), writes (600), seconds of rest (60), how often each of the others is killed and frozen (1), transport (udp). Ends
 * with 1 when a goal is missed; the goals are those of 64 nodes over UDP.
 */
public final class LargeCluster {
    private static final StoreKey<String> WRITES = StoreKey.utf8("writes");
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final long LOOK_NS = 200_000;

    /** The same number of writes goes first, to warm up. After 100 the JVM still compiles, and a write misses its goal. */
    private static final int DEFAULT_WRITES = 600;

    private static final Goal WRITE = new Goal(7, 99, 18);
    private static final Goal KILLED = new Goal(600, 100, 2_000);
    private static final Goal FROZEN = new Goal(2_600, 100, 4_000);

    /** Of the median, and of a high percentile; 100 is the longest. */
    private record Goal(long medianMs, double percentile, long highMs) {
        boolean isMet(final Histogram times) {
            return times.getValueAtPercentile(50) <= medianMs * 1_000_000
                    && times.getValueAtPercentile(percentile) <= highMs * 1_000_000;
        }
    }

    private final String transport;
    private final List<Gossiper> nodes;
    private final List<BystanderProcess> others = new ArrayList<>();
    private boolean isWithin = true;

    private LargeCluster(final String transport, final LoopbackCluster cluster, final int others) {
        this.transport = transport;
        this.nodes = cluster.nodes();
        for (int i = 0; i < others; i++) {
            this.others.add(bystander("other-" + i));
        }
    }

    /** Runs it, prints a line per figure. */
    public static void main(final String[] args) throws InterruptedException {
        final int here = Arguments.at(args, 0, 60);
        System.out.println(Machine.describe());
        final String transport = Arguments.at(args, 5, "udp");
        try (LoopbackCluster cluster = new LoopbackCluster(transport, here)) {
            cluster.startAllAtOnce();
            if (cluster.awaitAgreement(PATIENCE).isEmpty()) {
                throw new IllegalStateException("did not agree, nodes=" + here + " limit=" + PATIENCE);
            }
            final LargeCluster measured = new LargeCluster(transport, cluster, Arguments.at(args, 1, 4));
            try {
                measured.run(
                        Arguments.at(args, 2, DEFAULT_WRITES),
                        Duration.ofSeconds(Arguments.at(args, 3, 60)),
                        Arguments.at(args, 4, 1));
            } finally {
                measured.others.forEach(BystanderProcess::close);
            }
            System.exit(measured.isWithin ? 0 : 1);
        }
    }

    private void run(final int writes, final Duration rest, final int rounds) {
        others.forEach(other -> until("all see " + other.id(), () -> allShow(other, NodeStatus.UP)));
        // What is seldom run has been compiled by then, and news of the joins is over.
        spread(writes, "to warm up");
        rest(rest);
        isWithin &= WRITE.isMet(spread(writes, "a write to all"));
        detect("killed", KILLED, rounds, BystanderProcess::kill, this::replace);
        detect("frozen", FROZEN, rounds, BystanderProcess::freeze, BystanderProcess::thaw);
    }

    private void rest(final Duration time) {
        final Suspicions suspicions = new Suspicions(nodes);
        LockSupport.parkNanos(time.toNanos());
        final long longestMs = suspicions.longestNs() / 1_000_000;
        System.out.printf(
                "%d s of rest: %d suspicions, the longest %d ms, %d members taken for dead%n",
                time.toSeconds(), suspicions.count(), longestMs, suspicions.deaths());
        isWithin &= longestMs <= GossipIntervals.lan().probeInterval().toMillis() && suspicions.deaths() == 0;
    }

    private Histogram spread(final int writes, final String what) {
        final Gossiper writer = nodes.get(0);
        final Histogram times = new Histogram(3);
        for (int i = 0; i < writes; i++) {
            final String value = what.length() + "-" + i;
            final long beginNs = System.nanoTime();
            writer.updateSelf(WRITES, value);
            until(
                    value + " is everywhere",
                    () -> nodes.stream().allMatch(node -> holds(node, value))
                            && others.stream().allMatch(other -> other.hasValue(value)));
            times.recordValue(System.nanoTime() - beginNs);
            LockSupport.parkNanos(50_000_000);
        }
        print(what, times);
        return times;
    }

    private boolean holds(final Gossiper node, final String value) {
        return node == nodes.get(0) || node.value(nodes.get(0).nodeId(), WRITES).equals(Optional.of(value));
    }

    private void detect(
            final String how,
            final Goal goal,
            final int rounds,
            final Consumer<BystanderProcess> harm,
            final Consumer<BystanderProcess> mend) {
        final Histogram times = new Histogram(3);
        for (int i = 0; i < rounds * others.size(); i++) {
            final BystanderProcess other = others.get(i % others.size());
            final long beginNs = System.nanoTime();
            harm.accept(other);
            until(other.id() + " is down everywhere", () -> allShow(other, NodeStatus.DOWN));
            times.recordValue(System.nanoTime() - beginNs);
            mend.accept(other);
            until(other.id() + " is back", () -> allShow(other, NodeStatus.UP));
        }
        print(how + " to DOWN everywhere", times);
        isWithin &= goal.isMet(times);
    }

    private void replace(final BystanderProcess dead) {
        others.set(others.indexOf(dead), bystander(dead.id().value()));
    }

    private BystanderProcess bystander(final String id) {
        return new BystanderProcess(
                id, transport, nodes.get(0).address(), nodes.get(0).nodeId(), WRITES.name());
    }

    private boolean allShow(final BystanderProcess other, final NodeStatus status) {
        final NodeId id = other.id();
        return nodes.stream().allMatch(node -> shown(node, id) == status)
                && others.stream()
                        .filter(witness -> !witness.id().equals(id))
                        .allMatch(witness -> status == NodeStatus.UP ? witness.seesUp(id) : witness.seesDown(id));
    }

    private static NodeStatus shown(final Gossiper node, final NodeId id) {
        final ClusterView.Member member = node.view().members().get(id);
        return member == null ? NodeStatus.INVALID : member.status();
    }

    private static void until(final String what, final BooleanSupplier condition) {
        final long beginNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - beginNs > PATIENCE.toNanos()) {
                throw new IllegalStateException("did not come, awaited='" + what + "' limit=" + PATIENCE);
            }
            LockSupport.parkNanos(LOOK_NS);
        }
    }

    private static void print(final String what, final Histogram times) {
        System.out.printf(
                "%s, %d times: p50 %.1f ms, p99 %.1f ms, longest %.1f ms%n",
                what,
                times.getTotalCount(),
                times.getValueAtPercentile(50) / 1e6,
                times.getValueAtPercentile(99) / 1e6,
                times.getMaxValue() / 1e6);
    }
}

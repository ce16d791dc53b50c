package io.gossip.experiment;

import io.gossip.GossipEvent;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.HdrHistogram.Histogram;

/**
 * How long it takes until processes that were killed, or frozen, are DOWN at the others. Arguments, all optional: nodes (64), seeds (12),
 * how many fail at once (1), loss in percent (0), seconds between the start and that (60).
 */
public final class DetectionTimes {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final int nodes;
    private final int affected;
    private final double loss;
    private final Duration settling;

    DetectionTimes(final int nodes, final int affected, final double loss, final Duration settling) {
        this.nodes = nodes;
        this.affected = affected;
        this.loss = loss;
        this.settling = settling;
    }

    /** What is done to a process. */
    enum Failure {
        KILLED,
        FROZEN
    }

    /**
     * @param times from the failure to DOWN at each other node, in nanoseconds
     * @param longestNs the last of them
     * @param others how often anybody else was taken for dead
     */
    record Outcome(List<Long> times, long longestNs, long others) {}

    Outcome run(final Failure failure, final long seed) {
        final List<Long> times = new ArrayList<>();
        final Set<NodeId> failed = new HashSet<>();
        final long[] since = new long[1];
        final long[] others = new long[1];
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(nodes)
                .seed(seed)
                .checkInterval(Duration.ofMillis(20))
                .keepsEvents(false)
                .listener((observer, seen) -> {
                    if (seen.event() instanceof GossipEvent.MemberFailed down && !failed.contains(observer)) {
                        if (failed.contains(down.node())) {
                            times.add(seen.at().toNanos() - since[0]);
                        } else {
                            others[0]++;
                        }
                    }
                })
                .start();
        cluster.await("all join", cluster.views()::allSeeTheLive, LIMIT);
        cluster.link(LinkModel.lan().withLoss(loss));
        // Not a whole number of probe intervals: seeds begin at any place of a round.
        cluster.run(settling.plusMillis(37 * seed % 1_000));
        since[0] = cluster.elapsed().toNanos();
        for (int i = nodes - affected; i < nodes; i++) {
            final String id = "n" + i;
            failed.add(NodeId.of(id));
            if (failure == Failure.KILLED) {
                cluster.crash(id);
            } else {
                cluster.pause(id);
            }
        }
        final int expected = affected * (nodes - affected);
        cluster.await(NodeStatus.DOWN + " everywhere", () -> times.size() >= expected, LIMIT);
        return new Outcome(
                times, times.stream().mapToLong(Long::longValue).max().orElse(0), others[0]);
    }

    /** Prints a row for each failure. */
    public static void main(final String[] arguments) {
        final int nodes = at(arguments, 0, 64);
        final int seeds = at(arguments, 1, 12);
        final DetectionTimes measured = new DetectionTimes(
                nodes, at(arguments, 2, 1), at(arguments, 3, 0) / 100.0, Duration.ofSeconds(at(arguments, 4, 60)));
        for (final Failure failure : Failure.values()) {
            final Histogram times = new Histogram(3);
            final Histogram everywhere = new Histogram(3);
            long others = 0;
            for (int seed = 0; seed < seeds; seed++) {
                final Outcome outcome = measured.run(failure, seed);
                outcome.times().forEach(times::recordValue);
                everywhere.recordValue(outcome.longestNs());
                others += outcome.others();
            }
            System.out.printf(
                    Locale.ROOT,
                    "%s, %d nodes, %d seeds: DOWN at one node median %.2f s, 99 %% %.2f s; everywhere median %.2f s, longest %.2f s;"
                            + " others taken for dead: %d%n",
                    failure,
                    nodes,
                    seeds,
                    times.getValueAtPercentile(50) / 1e9,
                    times.getValueAtPercentile(99) / 1e9,
                    everywhere.getValueAtPercentile(50) / 1e9,
                    everywhere.getMaxValue() / 1e9,
                    others);
        }
    }

    private static int at(final String[] arguments, final int place, final int otherwise) {
        return arguments.length > place ? Integer.parseInt(arguments[place]) : otherwise;
    }
}

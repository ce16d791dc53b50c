package io.gossip.core.shell.monitoring;

import io.gossip.NodeHealth.Problem;
import io.gossip.core.node.GossipNode;
import io.gossip.core.shell.system.Upkeep;
import io.gossip.core.task.TimedTask;
import io.gossip.spi.Transport;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Copies the problems of a transport into the node's health. It sets no deadline, so it never wakes the node. Protocol thread only. */
public final class TransportProblems implements Upkeep {
    private static final String SOURCE = "io.gossip.transport";
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Transport transport;
    private final ReportedHealth health;
    private List<Problem> shown = List.of();
    private long nextNs = Long.MIN_VALUE;

    /** Creates the task for one run of a node. */
    public TransportProblems(final Transport transport, final ReportedHealth health) {
        this.transport = transport;
        this.health = health;
    }

    /** Removes the problems of a run that has ended. */
    public static void clear(final ReportedHealth health) {
        health.replace(SOURCE, List.of());
    }

    @Override
    public int run(final GossipNode node, final long nowNs) {
        if (nowNs >= nextNs) {
            nextNs = nowNs + INTERVAL_NS;
            final List<Problem> current = transport.currentProblems();
            // Comparing two lists allocates an iterator, even if they are empty.
            if (!(current.isEmpty() && shown.isEmpty()) && !current.equals(shown)) {
                shown = List.copyOf(current);
                health.replace(SOURCE, shown);
            }
        }
        return 0;
    }

    @Override
    public long deadlineNs() {
        return TimedTask.NEVER;
    }
}

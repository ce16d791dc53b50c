package io.gossip.core.shell.lifecycle;

import io.gossip.AgentMode;
import io.gossip.ClusterView;
import io.gossip.GossiperConfiguration;
import io.gossip.NodeHealth;
import io.gossip.NodeStatus;
import io.gossip.QuorumStatus;
import io.gossip.core.monitoring.health.HealthEvaluator;
import io.gossip.core.node.NodeMemory;
import io.gossip.spi.PlainText;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Computes a node's health in every lifecycle phase from its last published state. Thread-safe and non-blocking. */
public record HealthCheck(GossiperConfiguration configuration, Lifecycle lifecycle, NodeMemory memory)
        implements Supplier<NodeHealth> {
    /** Longer than usual pauses from garbage collection or load, and shorter than liveness probes usually tolerate. */
    static final long STALL_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    /** A node that was stopped or not started counts as live, because restarting the process would not help. */
    @Override
    public NodeHealth get() {
        final NodeRunner run = lifecycle.runningOrNull();
        if (run == null) {
            return notReady(true, fact(lifecycle.phase()));
        }
        if (run.isThreadGone()) {
            return notReady(false, "the thread of this node has ended unexpectedly; restart the process");
        }
        final long overdueNs = run.overdueNs();
        return overdueNs > STALL_TIMEOUT_NS ? notReady(false, stuck(overdueNs)) : of(configuration, memory);
    }

    /** {@return the health of a running node} */
    public static NodeHealth of(final GossiperConfiguration configuration, final NodeMemory memory) {
        try {
            // The log asks after each change of a member, and only a node with a problem needs the whole view.
            final QuorumStatus counts = memory.quorumCounts();
            if (counts.inQuorum() && memory.status(configuration.node().nodeId()) == NodeStatus.UP) {
                return evaluate(NodeStatus.UP, counts, configuration, memory);
            }
            final ClusterView view = memory.view();
            return evaluate(view.selfStatus(), view.quorum(), configuration, memory);
        } catch (final RuntimeException e) {
            return notReady(
                    true, PlainText.of("the quorum provider failed, cause=" + e) + "; see the log for the stack trace");
        }
    }

    private static NodeHealth evaluate(
            final NodeStatus selfStatus,
            final QuorumStatus quorum,
            final GossiperConfiguration configuration,
            final NodeMemory memory) {
        return new HealthEvaluator(
                        selfStatus,
                        quorum,
                        configuration.node().membershipMode(),
                        configuration.node().expectedMembers(),
                        memory.countsAbsentStandby(),
                        memory.removedFailures(),
                        memory.inactiveDomain(),
                        memory.findings())
                .toHealth();
    }

    private String stuck(final long overdueNs) {
        final long seconds = TimeUnit.NANOSECONDS.toSeconds(overdueNs);
        return configuration.agentMode() == AgentMode.INVOKER
                ? "doWork is overdue for " + seconds + " s; call it again after idleTimeNs at the latest"
                : "the thread of this node has not run for " + seconds
                        + " s; take a thread dump, which shows what blocks it, then restart the process";
    }

    private static String fact(final Lifecycle.Phase phase) {
        return switch (phase) {
            case CREATED -> "this node has not been started; call start";
            case STARTING -> "this node is being started; wait until start returns";
            case CLOSED -> "this node is closed; build another one";
            case RUNNING, STOPPING, STOPPED -> "this node has stopped; call start to run it again";
        };
    }

    private static NodeHealth notReady(final boolean isLive, final String sentence) {
        return new NodeHealth(isLive, false, HealthEvaluator.NOT_READY + sentence + '.', List.of());
    }
}

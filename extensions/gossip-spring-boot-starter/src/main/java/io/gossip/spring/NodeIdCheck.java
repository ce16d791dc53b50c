package io.gossip.spring;

import io.gossip.Gossiper;
import io.gossip.InvalidValueException;
import io.gossip.NodeCounter;
import io.gossip.spi.address.HostName;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.springframework.context.SmartLifecycle;

/**
 * Names the setting to change when the node id defaults to the host name and another process has the same id. The start does not fail,
 * because the other process may be a predecessor that is about to stop.
 */
final class NodeIdCheck implements SmartLifecycle {
    /** Directly after {@link GossipLifecycle} has started the nodes. */
    private static final int PHASE = 1;

    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final long REPEAT_NS = Duration.ofMinutes(10).toNanos();

    private final Collection<Gossiper> nodes;
    private final Map<String, String> variables;
    private volatile List<Poller> pollers = List.of();

    /**
     * @param nodes the nodes whose id may be the default
     * @param variables the environment variables, which may contain the host name
     */
    NodeIdCheck(final Collection<Gossiper> nodes, final Map<String, String> variables) {
        this.nodes = nodes;
        this.variables = variables;
    }

    @Override
    public void start() {
        pollers = nodes.stream()
                .map(node -> Poller.start("gossip-node-id", INTERVAL, new ConflictWarning(node)))
                .toList();
    }

    /** Warns when a conflict is first seen, and again at long intervals while it lasts. */
    private final class ConflictWarning implements Runnable {
        private final Gossiper node;
        private long seenConflicts;
        private long nextWarningNs = System.nanoTime();

        ConflictWarning(final Gossiper node) {
            this.node = node;
        }

        @Override
        public void run() {
            final long conflicts = node.counters().getOrDefault(NodeCounter.CONFLICTS.label(), 0L);
            final boolean isNewConflict = conflicts > seenConflicts;
            seenConflicts = conflicts;
            if (System.nanoTime() - nextWarningNs >= 0 && (isNewConflict || isIdInUse(node)) && hasHostNameAsId(node)) {
                nextWarningNs = System.nanoTime() + REPEAT_NS;
                System.getLogger("io.gossip")
                        .log(
                                System.Logger.Level.WARNING,
                                "another process has this node's id, which defaults to the host name, so the cluster sees only"
                                        + " one of them: unless one is replacing the other, give each application its own"
                                        + " gossip.node-id, nodeId=" + node.nodeId());
            }
        }
    }

    private static boolean isIdInUse(final Gossiper node) {
        return node.health().problems().stream()
                .anyMatch(problem -> problem.code().equals("id-in-use"));
    }

    private boolean hasHostNameAsId(final Gossiper node) {
        try {
            return node.nodeId().value().equals(HostName.of(variables));
        } catch (final InvalidValueException e) {
            // The machine has no host name, so the id was set.
            return false;
        }
    }

    @Override
    public void stop() {
        pollers.forEach(Poller::close);
        pollers = List.of();
    }

    @Override
    public boolean isRunning() {
        return !pollers.isEmpty();
    }

    @Override
    public int getPhase() {
        return PHASE;
    }
}

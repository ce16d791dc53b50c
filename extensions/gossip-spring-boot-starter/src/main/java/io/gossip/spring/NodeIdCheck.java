package io.gossip.spring;

import io.gossip.ClusterView;
import io.gossip.Gossiper;
import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.NodeCounter;
import io.gossip.spi.address.HostName;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import org.springframework.context.SmartLifecycle;

/**
 * Fails the start of an application whose node id defaults to the host name, if another process in the cluster has the same id. Otherwise
 * only one of two applications on a machine would be visible to the cluster.
 */
final class NodeIdCheck implements SmartLifecycle {
    /** Directly after {@link GossipLifecycle} has started the nodes, and before the web server starts. */
    private static final int PHASE = 1;

    private static final int DEFAULT_PORT = 7946;

    /** The other process defends its id within a probe interval or two. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final Collection<Gossiper> nodes;
    private final Map<String, String> variables;
    private volatile boolean isChecked;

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
        nodes.forEach(this::check);
        isChecked = true;
    }

    private void check(final Gossiper node) {
        if ((isIdInUse(node) || mayShareItsHost(node))
                && hasHostNameAsId(node)
                && node.await(store -> isIdInUse(node), TIMEOUT)) {
            throw new InvalidValueException("another process in the cluster has this node's id, which is the host name"
                    + " unless set: give each application on this machine its own gossip.node-id, nodeId="
                    + node.nodeId());
        }
    }

    private static boolean isIdInUse(final Gossiper node) {
        return node.counters().getOrDefault(NodeCounter.CONFLICTS.label(), 0L) > 0
                || node.health().problems().stream()
                        .anyMatch(problem -> problem.code().equals("id-in-use"));
    }

    /** A node that is alone on its host, as in a container, must not start more slowly because of this check. */
    private static boolean mayShareItsHost(final Gossiper node) {
        final NodeAddress own = node.address();
        final ClusterView view = node.view();
        return view.up().stream()
                .filter(peer -> !peer.equals(view.self()))
                .flatMap(peer -> view.members().get(peer).address().stream())
                .anyMatch(peer -> own.port() != DEFAULT_PORT || peer.host().equals(own.host()));
    }

    private boolean hasHostNameAsId(final Gossiper node) {
        try {
            return node.nodeId().value().equals(HostName.of(variables));
        } catch (final InvalidValueException e) {
            // The machine has no host name, so the id was set.
            return false;
        }
    }

    /** The check stays done: a conflict after the first start is the fault of the process that came later. */
    @Override
    public void stop() {}

    @Override
    public boolean isRunning() {
        return isChecked;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }
}

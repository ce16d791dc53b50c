package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.GossipEvent;
import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.NodeStatus;
import io.gossip.it.namespace.NetworkNamespaces;
import io.gossip.it.namespace.NetworkNamespaces.Side;
import io.gossip.it.node.NodeState;
import io.gossip.it.node.RemoteCluster;
import io.gossip.it.node.RemoteNode;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Five processes, four of them on one host and the last on another, between which packets are lost in one direction only: the cluster does not
 * split.
 */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
@Isolated("a starved process would be declared DOWN")
class OneWayLossIT {
    /** More than a round of probes and the longest suspicion in a cluster of five. */
    private static final Duration DETECTION = Duration.ofSeconds(6);

    /** What all have written. */
    private final Map<String, String> values = new TreeMap<>();

    @BeforeAll
    static void requireNamespaces() {
        final Optional<String> obstacle = NetworkNamespaces.obstacle();
        obstacle.ifPresent(reason -> System.out.println("SKIPPED, no network namespaces here: " + reason));
        assumeTrue(obstacle.isEmpty(), () -> obstacle.orElseThrow());
    }

    private void write(final RemoteNode node, final String key, final String value) {
        node.set(key, value);
        values.put(node.id() + "/" + key, value);
    }

    @ParameterizedTest
    @MethodSource(TransportUnderTest.OF_THIS_RUN)
    void shouldLoseOnlyTheOneThatIsNotReached(final TransportUnderTest transport) {
        try (NetworkNamespaces hosts = NetworkNamespaces.create();
                RemoteCluster cluster = new RemoteCluster(transport)) {
            final RemoteNode a = launch(cluster, hosts, "a", Side.LEFT, Side.LEFT.port(7001));
            final RemoteNode b = launch(cluster, hosts, "b", Side.LEFT, Side.LEFT.port(1, 7002));
            final RemoteNode c = launch(cluster, hosts, "c", Side.LEFT, Side.LEFT.port(2, 7003));
            final RemoteNode d = launch(cluster, hosts, "d", Side.LEFT, Side.LEFT.port(3, 7004));
            final RemoteNode e = launch(cluster, hosts, "e", Side.RIGHT, Side.RIGHT.port(7005));
            RemoteCluster.startDeclared(a, b, c, d, e);
            for (final RemoteNode node : new RemoteNode[] {a, b, c, d, e}) {
                write(node, "at", node.address().toString());
            }
            RemoteCluster.awaitAgreement(values, a, b, c, d, e);

            // Of e nothing arrives at three others, which it hears: by a all know that all are there.
            for (final RemoteNode other : new RemoteNode[] {b, c, d}) {
                hosts.cut(e.address(), other.address());
            }
            assertFalse(e.reaches(b));
            assertTrue(e.reaches(a) && a.reaches(b));
            RemoteCluster.watch("all are UP", OneWayLossIT::isWhole, DETECTION, a, b, c, d, e);
            write(a, "during", "loss");
            write(e, "during", "loss");
            RemoteCluster.awaitAgreement(values, a, b, c, d, e);
            for (final RemoteNode node : new RemoteNode[] {a, b, c, d, e}) {
                assertEquals(0, node.eventsSeen(GossipEvent.MemberFailed.class), node::id);
            }

            // Nobody hears e, or it hears nobody: it is out of quorum, and the others notice nothing but that.
            for (final Side deaf : Side.values()) {
                hosts.heal();
                hosts.cutTowards(deaf);
                RemoteCluster.await("e is out of quorum", state -> state.self() == NodeStatus.NOT_IN_QUORUM, e);
                RemoteCluster.await("e is lost", state -> state.statuses().get("e") == NodeStatus.DOWN, a, b, c, d);
                RemoteCluster.watch("the rest is whole", OneWayLossIT::isWholeButForE, DETECTION, a, b, c, d);
                write(a, "during", "deaf-" + deaf);
                write(e, "during", "deaf-" + deaf);
                hosts.heal();
                RemoteCluster.awaitAgreement(values, a, b, c, d, e);
            }
            for (final RemoteNode node : new RemoteNode[] {a, b, c, d}) {
                assertFalse(node.statusesHad().contains(NodeStatus.NOT_IN_QUORUM), node::id);
            }
        }
    }

    private static boolean isWhole(final NodeState state) {
        return state.self() == NodeStatus.UP
                && state.statuses().size() == 5
                && state.statuses().values().stream().allMatch(status -> status == NodeStatus.UP);
    }

    private static boolean isWholeButForE(final NodeState state) {
        return state.self() == NodeStatus.UP
                && state.statuses().size() == 5
                && state.statuses().entrySet().stream()
                        .allMatch(member -> (member.getValue() == NodeStatus.UP)
                                != member.getKey().equals("e"));
    }

    private static RemoteNode launch(
            final RemoteCluster cluster,
            final NetworkNamespaces hosts,
            final String id,
            final Side side,
            final NodeAddress bind) {
        return cluster.launch(
                cluster.settings(id).withBind(bind).withMode(MembershipMode.MANAGED), hosts.commandPrefix(side));
    }
}

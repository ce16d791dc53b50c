package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import io.gossip.NodeStatus;
import io.gossip.it.node.RemoteCluster;
import io.gossip.it.node.RemoteNode;
import io.gossip.spi.TransportException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Nodes that must not get together are told why, and the cluster goes on without them. */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
class RefusalIT {
    @ParameterizedTest
    @MethodSource(TransportUnderTest.OF_THIS_RUN)
    void shouldTellEachWhyAndLetANewcomerIn(final TransportUnderTest transport) {
        try (RemoteCluster cluster = new RemoteCluster(transport)) {
            final RemoteNode a = cluster.launch("a");
            final RemoteNode b = cluster.launch("b");
            final RemoteNode x = cluster.launch(cluster.settings("x").withClusterId("another"));
            final RemoteNode y = cluster.launch(cluster.settings("y").withGossipVersion("v2"));
            a.start();
            a.set("role", "primary");
            assertNamesTheAddressInUse(cluster.launch(cluster.settings("c").withBind(a.address())), a.address());
            assertTurnedAway(x, "OTHER_CLUSTER", a.address());
            assertTurnedAway(y, "OTHER_VERSION", a.address());

            // A newcomer meets all that the cluster knows, while the strangers keep knocking.
            b.start(a.address());
            b.set("role", "replica");
            RemoteCluster.awaitAgreement(Map.of("a/role", "primary", "b/role", "replica"), a, b);
            for (final RemoteNode stranger : List.of(x, y)) {
                assertEquals(
                        Map.of(stranger.id(), NodeStatus.UP), stranger.state().statuses());
                assertEquals(
                        Map.of(stranger.id() + "/role", "stranger"),
                        stranger.state().values());
            }
        }
    }

    private static void assertNamesTheAddressInUse(final RemoteNode node, final NodeAddress address) {
        final String answer = node.tell("start " + address);
        assertTrue(answer.startsWith("error " + TransportException.class.getName()), answer);
        assertTrue(answer.contains("in use") && answer.contains(address.toString()), answer);
    }

    private static void assertTurnedAway(final RemoteNode stranger, final String reason, final NodeAddress by) {
        stranger.set("role", "stranger");
        assertEquals(Map.of(by.toString(), reason), stranger.startRefused(by));
    }
}

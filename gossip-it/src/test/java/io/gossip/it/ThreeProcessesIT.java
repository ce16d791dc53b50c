package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipEvent;
import io.gossip.NodeAddress;
import io.gossip.NodeStatus;
import io.gossip.it.node.NodeState;
import io.gossip.it.node.RemoteCluster;
import io.gossip.it.node.RemoteNode;
import io.gossip.jqwik.FreePorts;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Map;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Three processes find each other and exchange values; one ends, the others notice; it returns, and all agree. */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ThreeProcessesIT {
    /** Longer than any packet, so that it needs the reliable lane. */
    private static final String LARGE = "0123456789".repeat(5_000);

    @ParameterizedTest
    @EnumSource
    void shouldAgreeAgainWhereverAKilledProcessReturnsAndTellOfADepartureAtOnce(final TransportUnderTest transport)
            throws SocketException, UnknownHostException {
        try (RemoteCluster cluster = RemoteCluster.toleratingPauses(transport)) {
            final RemoteNode a = cluster.launch("a");
            final RemoteNode b = cluster.launch("b");
            final RemoteNode first =
                    cluster.launch(cluster.settings("c").withBind(new NodeAddress("127.0.0.1", FreePorts.next())));
            final RemoteNode third = cluster.launch("c");
            a.start();
            b.start(a.address());
            b.set("large", LARGE);
            first.start(b.address());
            agreeInLife("first", first, a, b);

            final RemoteNode second = cluster.launch(cluster.settings("c").withBind(first.address()));
            killAndMiss("first", first, a, b);
            second.start(b.address());
            assertEquals(first.address(), second.address());
            agreeInLife("second", second, a, b);

            killAndMiss("second", second, a, b);
            try (DatagramSocket occupant = occupy(second.address())) {
                third.start(b.address());
                assertNotEquals(occupant.getLocalPort(), third.address().port());
            }
            agreeInLife("third", third, a, b);

            assertTrue(third.stop());
            awaitDown(a);
            RemoteCluster.awaitEvent(GossipEvent.MemberLeft.class, a);
            assertEquals(2, a.eventsSeen(GossipEvent.MemberFailed.class), "those that were killed");
        }
    }

    private static DatagramSocket occupy(final NodeAddress address) throws SocketException, UnknownHostException {
        return new DatagramSocket(address.port(), InetAddress.getByName(address.host()));
    }

    /** What a killed process had published is gone with its life; what others wrote meanwhile is there. */
    private static void agreeInLife(final String life, final RemoteNode c, final RemoteNode a, final RemoteNode b) {
        a.set("role", "beside-" + life);
        c.set("role", life);
        c.set("of-" + life, "1");
        RemoteCluster.awaitAgreement(
                Map.of(
                        "a/role",
                        "beside-" + life,
                        "b/large",
                        NodeState.shown(LARGE),
                        "c/role",
                        life,
                        "c/of-" + life,
                        "1"),
                a,
                b,
                c);
    }

    /** The last that was heard of it stays readable, and the others go on. */
    private static void killAndMiss(final String life, final RemoteNode c, final RemoteNode a, final RemoteNode b) {
        c.kill();
        awaitDown(a, b);
        assertEquals(life, a.state().values().get("c/role"));
        assertEquals(NodeStatus.UP, a.state().self());
    }

    private static void awaitDown(final RemoteNode... others) {
        RemoteCluster.await("c is DOWN", state -> state.statuses().get("c") == NodeStatus.DOWN, others);
    }
}

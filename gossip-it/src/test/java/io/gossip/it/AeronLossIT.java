package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipEvent;
import io.gossip.NodeStatus;
import io.gossip.it.node.LossyRelay;
import io.gossip.it.node.RemoteCluster;
import io.gossip.it.node.RemoteNode;
import io.gossip.it.process.UserClassPath;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Packet loss causes no false verdict over Aeron. */
@Tag("long")
@Isolated("a starved process would be declared DOWN")
class AeronLossIT extends AeronScenario {
    @Test
    void shouldKeepAllMembersAndImagesUnderFivePercentLossWithoutTcp() throws IOException {
        try (LossyRelay relay = new LossyRelay(5);
                RemoteCluster cluster = new RemoteCluster(TransportUnderTest.AERON)) {
            final RemoteNode[] nodes = Stream.of("a", "b", "c")
                    .map(id -> relay.launch(cluster, id, UserClassPath.allTransports(), embedded()))
                    .toArray(RemoteNode[]::new);
            join(nodes);
            for (int i = 0; i < 5; i++) {
                writeAndAgree(Integer.toString(i).repeat(30_000), nodes);
            }
            // The reliable publications are idle now, so only heartbeats keep their images alive.
            RemoteCluster.watch(
                    "all are UP",
                    state -> Set.copyOf(state.statuses().values()).equals(Set.of(NodeStatus.UP)),
                    Duration.ofSeconds(8),
                    nodes);
            for (final RemoteNode node : nodes) {
                assertEquals(0, node.eventsSeen(GossipEvent.MemberFailed.class), node::id);
                assertEquals(0, node.counter("transport publications disconnected"), node::id);
            }
            assertTrue(relay.dropped() > 10);

            nodes[2].kill();
            awaitDown(nodes[2], nodes[0], nodes[1]);
        }
    }
}

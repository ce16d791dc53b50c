package io.gossip.core.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.gossip.Incarnation;
import io.gossip.MembershipMode;
import io.gossip.NodeConfig;
import io.gossip.NodeId;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Parts;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class QuorumPeersTest {
    private final NodeConfig config =
            Cluster.config(0).membershipMode(MembershipMode.MANAGED).build();
    private final Snapshots snapshots = new Snapshots(config, Cluster.address(0), Incarnation.NONE, () -> 0);
    private final Parts parts = new Parts();
    private final QuorumPeers peers = new QuorumPeers(config, parts.table, snapshots);

    private void declare(final int... members) {
        snapshots.declare(last -> last.withNodes(Cluster.declaration(members), Cluster.id(0), Instant.EPOCH));
    }

    private List<NodeId> next(final int count) {
        return Stream.generate(() -> peers.nextOrNull().id()).limit(count).toList();
    }

    @Test
    void shouldTakeOnlyThePresentMembersOfTheCurrentDeclaration() {
        parts.withMembers(3);
        declare(0, 1, 2, 7);
        assertEquals(Set.of(Cluster.id(1), Cluster.id(2)), Set.copyOf(next(2)));
        declare(0, 7);
        assertNull(peers.nextOrNull());
    }

    @Test
    void shouldNotTakeTheMembersInTheOrderOfTheirIds() {
        parts.withMembers(9);
        declare(IntStream.rangeClosed(0, 9).toArray());
        final List<NodeId> taken = next(8);

        assertNotEquals(taken.stream().sorted().toList(), taken);
    }
}

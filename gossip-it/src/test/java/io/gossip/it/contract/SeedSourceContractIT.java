package io.gossip.it.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.Gossiper;
import io.gossip.NodeAddress;
import io.gossip.NodeStatus;
import io.gossip.it.TransportUnderTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Nodes that are told by a source of their own where the others are. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
class SeedSourceContractIT {
    private static final String[] MEMBERS = {"a", "b", "c", "d"};

    /** Half of the members are no quorum, so none of them is ever UP before. */
    @ParameterizedTest
    @EnumSource
    void shouldJoinIslandsWhenTheirSourcesListAll(final TransportUnderTest transport) {
        try (LiveNodes live = new LiveNodes(transport)) {
            final Map<String, Set<NodeAddress>> listed =
                    Map.of("west", ConcurrentHashMap.newKeySet(), "east", ConcurrentHashMap.newKeySet());
            final List<Gossiper> nodes = new ArrayList<>();
            for (final String id : MEMBERS) {
                final Set<NodeAddress> island = listed.get(nodes.size() < 2 ? "west" : "east");
                final Gossiper node =
                        live.open(id, builder -> builder.members(MEMBERS).seeds(() -> Set.copyOf(island)));
                node.start();
                island.add(node.address());
                nodes.add(node);
            }
            for (int i = 0; i < MEMBERS.length; i++) {
                LiveNodes.awaitShown(nodes.get(i), MEMBERS[i ^ 1], NodeStatus.UP);
            }
            for (final Gossiper node : nodes) {
                assertEquals(2, node.view().quorum().up(), () -> node.view().toString());
                assertEquals(NodeStatus.NOT_IN_QUORUM, node.selfStatus());
            }
            final List<NodeAddress> all = nodes.stream().map(Gossiper::address).toList();
            listed.values().forEach(island -> island.addAll(all));
            LiveNodes.awaitUp(nodes);
        }
    }
}

package io.gossip.testkit.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.GossipStore;
import io.gossip.NodeId;
import io.gossip.NodeInfo;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;

class StoreUpdateTest {
    private static final StoreKey<Long> PRICE = StoreKey.int64("price");

    @Property(tries = 100)
    void shouldKeepTheLastWriteWhenUpdatesArriveInAnyOrder(
            @ForAll @Size(min = 1, max = 10) final List<Long> prices, @ForAll final Random random) {
        final GossipStore owner = GossipStore.builder().nodeId("owner").build();
        final List<Map<NodeId, NodeInfo>> updates = new ArrayList<>();
        for (final long price : prices) {
            owner.updateSelf(PRICE, price);
            updates.add(owner.localState());
        }
        Collections.shuffle(updates, random);

        final GossipStore replica = GossipStore.builder().nodeId("replica").build();
        // A store ignores the records of nodes that it does not know.
        replica.addNode(owner.nodeId(), NodeStatus.UP, true, "");
        updates.forEach(replica::update);

        assertEquals(Optional.of(prices.get(prices.size() - 1)), replica.value(owner.nodeId(), PRICE));
    }
}

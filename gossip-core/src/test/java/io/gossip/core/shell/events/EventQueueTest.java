package io.gossip.core.shell.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.gossip.GossipEvent;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.Subscription;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EventQueueTest extends ListenerFixture {
    private final List<GossipEvent> events = new ArrayList<>();

    @Test
    void shouldBoundABlockedListenerInBytesAndQueueOnlyItsOwnKeys() {
        node.addNode(PEER, NodeStatus.UP, true, "");
        final Subscription large = node.subscribe(events::add, Set.of("table"));
        final Subscription small = node.subscribe(event -> {}, Set.of("round"));
        drain();
        for (int i = 0; i < 200; i++) {
            replace(PEER, Map.of("table", "x".repeat(60_000) + i, "round", "r" + i));
        }
        assertEquals(200, large.droppedCount(), "12 MB exceed the limit");
        assertEquals(0, small.droppedCount());
        drain();
        assertEquals(3, events.size());
        assertInstanceOf(GossipEvent.Resync.class, events.get(1));
        final StoreKey<String> table = StoreKey.utf8("table");
        assertEquals(node.value(PEER, table), ((GossipEvent.KeysChanged) events.get(2)).value(table));
    }

    @Test
    void shouldRemoveAndRestoreThePeersThatAStoppedNodeHidesAndShows() {
        node.addNode(PEER, NodeStatus.UP, true, "");
        replace(PEER, Map.of("key", "a"));
        node.subscribe(events::add, Set.of("key"));
        drain();
        node.removeNode(PEER);
        drain();
        node.addNode(PEER, NodeStatus.UP, true, "");
        drain();
        assertEquals(4, events.size());
        assertEquals(Set.of("key"), ((GossipEvent.KeysChanged) events.get(2)).removed());
        assertEquals(events.get(1), events.get(3));
    }
}

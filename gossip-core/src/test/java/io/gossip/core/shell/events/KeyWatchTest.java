package io.gossip.core.shell.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class KeyWatchTest extends ListenerFixture {
    private static final StoreKey<String> KEY = StoreKey.utf8("key");

    private final List<Map<NodeId, ?>> calls = new ArrayList<>();

    @Test
    void shouldReportAnOwnKeyThatIsRemovedDuringTheFirstCall() {
        node.updateSelf(KEY, "a");
        node.watch(KEY, values -> {
            calls.add(values);
            node.removeSelf(KEY);
        });
        drain();
        assertEquals(List.of(Map.of(node.nodeId(), "a"), Map.of()), calls);
    }

    @Test
    void shouldNotBeCalledWhenAnArrayIsUnchanged() {
        node.updateSelf(KEY, "a");
        node.watch(StoreKey.bytes("key"), calls::add);
        drain();
        node.addNode(PEER, NodeStatus.UP, true, "");
        drain();
        node.updateSelf(KEY, "a");
        drain();
        assertEquals(1, calls.size());
    }

    @Test
    void shouldNotUseTheExecutorWhenOtherKeysAreWritten() {
        node.watch(KEY, calls::add);
        node.updateSelf(KEY, "a");
        drain();
        node.updateSelf(StoreKey.utf8("key2"), "b");
        assertEquals(0, tasks.size());
    }

    @Test
    void shouldFollowDeclaredStatusesWhileTheNodeIsNotRunning() {
        node.addNode(PEER, NodeStatus.UP, true, "");
        replace(PEER, Map.of("key", "a"));
        node.watch(KEY, calls::add);
        drain();
        node.updateNodeStatus(PEER, NodeStatus.DOWN);
        drain();
        assertEquals(List.of(Map.of(PEER, "a"), Map.of()), calls);
    }

    @Test
    void shouldReadOnceForManyChangesAndAllocateLikeAPlainLoop() {
        for (int i = 0; i < 300; i++) {
            node.addNode(NodeId.of("n" + i), NodeStatus.UP, true, "");
            replace(NodeId.of("n" + i), Map.of("key", "a"));
        }
        final long plain = allocatedBy(() -> {
            final Map<NodeId, String> values = new TreeMap<>();
            node.forEachValue(
                    KEY,
                    (owner, counter, nonce, version, buffer, offset, length) ->
                            values.put(owner, KEY.decode(owner, buffer, offset, length)));
        });
        assertTrue(allocatedBy(() -> assertEquals(300, node.values(KEY).size())) < 2 * plain);
        node.watch(KEY, calls::add);
        final long watched = allocatedBy(() -> {
            final int before = calls.size();
            replace(NodeId.of("n1"), Map.of("key", "b" + before));
            replace(NodeId.of("n2"), Map.of("key", "b" + before));
            drain();
            assertEquals(before + 1, calls.size());
        });
        assertTrue(watched < 2 * plain, watched + " bytes against " + plain);
    }
}

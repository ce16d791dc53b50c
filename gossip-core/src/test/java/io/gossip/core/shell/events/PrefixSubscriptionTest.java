package io.gossip.core.shell.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.InvalidValueException;
import io.gossip.KeyPrefix;
import io.gossip.LifecycleException;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.PrefixListener;
import io.gossip.PrefixVisitor;
import io.gossip.StoreKey;
import io.gossip.Subscription;
import io.gossip.ValueCodec;
import io.gossip.spi.StoreLayer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

class PrefixSubscriptionTest extends ListenerFixture implements PrefixListener<Object> {
    private static final KeyPrefix<String> USERS = KeyPrefix.utf8("üser/");

    private final List<String> calls = new ArrayList<>();

    @Override
    public void onPut(final NodeId owner, final String suffix, final Object value) {
        calls.add(owner + " " + suffix + "=" + value);
        if (suffix.equals("faulty")) {
            throw new IllegalStateException("a fault of the listener");
        }
    }

    @Override
    public void onRemove(final NodeId owner, final String suffix) {
        calls.add(owner + " -" + suffix);
    }

    private void expect(final String... expected) {
        drain();
        assertEquals(List.of(expected), calls);
        calls.clear();
    }

    @Test
    void shouldReportCurrentEntriesAndThenOnlyChanges() {
        node.updateSelf(USERS.key("ann"), "on");
        node.updateSelf(StoreKey.utf8("üser"), "other");
        final Subscription subscription = node.subscribeToPrefix(USERS, this);
        expect("self ann=on");
        node.updateSelf(batch ->
                batch.put(USERS.key("ann"), "on").put(USERS.key("faulty"), "on").put(USERS.key("bob"), "on"));
        expect("self faulty=on", "self bob=on");
        node.updateSelf(USERS.key("bob"), "away");
        node.removeSelf(USERS.key("ann"));
        expect("self bob=away", "self -ann");
        node.updateSelf(USERS.key("bob"), "on");
        subscription.close();
        expect();
        assertEquals(1, node.counters().get("listener failures"));
    }

    @Test
    void shouldRemoveEntriesWithTheirOwnerAndRestoreThem() {
        node.subscribeToPrefix(USERS, this);
        node.addNode(PEER, NodeStatus.UP, true, "");
        replace(PEER, Map.of("üser/ann", "on"));
        expect("peer ann=on");
        node.updateNodeStatus(PEER, NodeStatus.DOWN);
        expect("peer -ann");
        assertEquals(Map.of(), node.entries(USERS));
        assertEquals(Map.of(), new StoreLayer(node) {}.entries(USERS));
        node.updateNodeStatus(PEER, NodeStatus.UP);
        expect("peer ann=on");
        replace(PEER, Map.of("üser/bob", "on", "other", "x"));
        expect("peer bob=on", "peer -ann");
        assertEquals(Map.of(PEER, Map.of("bob", "on")), node.entries(USERS));
        assertEquals(node.entries(USERS), new StoreLayer(node) {}.entries(USERS));
    }

    @Test
    void shouldReportARemovalWhoseTombstoneWasPurgedBeforeItWasRead() {
        node.updateSelf(USERS.key("ann"), "on");
        node.subscribeToPrefix(USERS, this);
        expect("self ann=on");
        node.removeSelf(USERS.key("ann"));
        for (int i = 0; i < 17_000; i++) {
            node.updateSelf(USERS.key("u" + i), "on");
            node.removeSelf(USERS.key("u" + i));
        }
        assertFalse(node.localNodeInfo(node.nodeId()).entries().containsKey("üser/ann"));
        expect("self -ann");
    }

    @Test
    void shouldTreatAValueAsAbsentWhenItDoesNotDecode() {
        // Like a codec that allocates by a corrupt length.
        final KeyPrefix<String> strict = KeyPrefix.of(USERS.text(), ValueCodec.text(text -> text, text -> {
            if (text.equals("corrupt")) {
                throw new OutOfMemoryError("array too large");
            }
            return text;
        }));
        node.updateSelf(USERS.key("ann"), "on");
        node.subscribeToPrefix(strict, this);
        expect("self ann=on");
        node.updateSelf(USERS.key("ann"), "corrupt");
        expect("self -ann");
        assertEquals(Map.of(), node.entries(strict));
        assertEquals(Map.of(), node.entries(KeyPrefix.int64(USERS.text())));
    }

    @Test
    void shouldAllocateByTheChangeAndScanWithoutGarbageAmongTenThousandKeys() {
        for (int i = 0; i < 10_000; i++) {
            node.updateSelf(USERS.key("u" + i), "on");
        }
        node.subscribeToPrefix(USERS, this);
        drain();
        final long bytes = allocatedBy(() -> {
            node.updateSelf(USERS.key("u7"), "v" + calls.size());
            drain();
        });
        assertEquals(10_010, calls.size());
        assertTrue(bytes < 4_000, bytes + " bytes");
        assertEquals(
                0,
                allocatedBy(() -> assertEquals(
                        10_000, node.forEachEntry(USERS, (owner, buffer, key, keyLength, value, length) -> {}))));
    }

    @Test
    void shouldCopyOnlyTheMatchesOfALargeRecord() throws InterruptedException, ExecutionException {
        for (int i = 0; i < 500; i++) {
            node.updateSelf(StoreKey.bytes("blob/" + i), new byte[20_000]);
        }
        node.updateSelf(USERS.key("ann"), "on");
        assertTrue(
                allocatedOnNewThread(() -> assertEquals(1, node.entries(USERS).size())) < 500_000);
        final Runnable subscribe = () -> {
            node.subscribeToPrefix(USERS, this);
            expect("self ann=on");
        };
        assertTrue(allocatedOnNewThread(subscribe) < 500_000);
    }

    @Test
    void shouldAllowAScanWithinAScan() {
        node.updateSelf(batch ->
                batch.put(USERS.key("ann"), "on").put(USERS.key("bob"), "on").put(StoreKey.utf8("x"), ""));
        final PrefixVisitor nested = (owner, buffer, key, keyLength, value, length) ->
                assertEquals(3, node.entries(KeyPrefix.bytes("")).get(owner).size());
        assertEquals(2, node.forEachEntry(USERS, nested));
    }

    @Test
    void shouldRefuseInvalidArgumentsAndAClosedNode() {
        assertThrows(InvalidValueException.class, () -> KeyPrefix.utf8("a\n"));
        assertThrows(InvalidValueException.class, () -> USERS.key("x".repeat(StoreKey.MAX_LENGTH)));
        assertThrows(InvalidValueException.class, () -> node.subscribeToPrefix(USERS, null));
        assertThrows(InvalidValueException.class, () -> node.entries(null));
        node.close();
        assertThrows(LifecycleException.class, () -> node.subscribeToPrefix(USERS, this));
    }
}

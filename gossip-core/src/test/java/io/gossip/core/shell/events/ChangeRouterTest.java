package io.gossip.core.shell.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.KeyPrefix;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.PrefixListener;
import io.gossip.StoreKey;
import io.gossip.Subscription;
import io.gossip.ValueCodec;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChangeRouterTest extends ListenerFixture {
    private int calls;

    /** Keeps what a prefix subscription has delivered. */
    private final class Mirror implements PrefixListener<String> {
        final Map<NodeId, Map<String, String>> entries = new TreeMap<>();
        final KeyPrefix<String> prefix;
        final PrefixSubscription<?> subscription;

        Mirror(final KeyPrefix<String> prefix) {
            this.prefix = prefix;
            this.subscription = (PrefixSubscription<?>) node.subscribeToPrefix(prefix, this);
        }

        @Override
        public void onPut(final NodeId owner, final String suffix, final String value) {
            calls++;
            entries.computeIfAbsent(owner, absent -> new TreeMap<>()).put(suffix, value);
        }

        @Override
        public void onRemove(final NodeId owner, final String suffix) {
            calls++;
            entries.get(owner).remove(suffix);
            entries.values().removeIf(Map::isEmpty);
        }

        void assertCurrent() {
            assertEquals(node.entries(prefix), entries, prefix.text());
        }
    }

    private List<Mirror> mirrors(final int count) {
        final List<Mirror> mirrors = IntStream.range(0, count)
                .mapToObj(i -> new Mirror(KeyPrefix.utf8("room/" + i + "/")))
                .toList();
        drain();
        return mirrors;
    }

    private void addPeer(final NodeId peer, final Map<String, String> values) {
        node.addNode(peer, NodeStatus.UP, true, "");
        replace(peer, values);
    }

    private static long markedVersions(final List<Mirror> mirrors) {
        return mirrors.stream()
                .mapToLong(mirror -> mirror.subscription.markedVersionCount())
                .sum();
    }

    @Test
    void shouldLetEachOfAThousandSubscriptionsReadOnlyItsOwnChanges() {
        final List<Mirror> mirrors = mirrors(1_000);
        for (final String value : List.of("added", "overwritten")) {
            node.updateSelf(batch -> IntStream.range(0, 10_000)
                    .forEach(i -> batch.put(StoreKey.utf8("room/" + i % 1_000 + "/" + i), value)));
            assertEquals(10_000, markedVersions(mirrors));
            drain();
        }
        assertEquals(20_000, calls);
        mirrors.get(7).assertCurrent();

        node.updateSelf(StoreKey.utf8("room/7/7"), "once more");
        assertEquals(1, tasks.size());
    }

    @Test
    void shouldLetEachSubscriptionReadOnlyItsOwnKeysOfAReplacedRecord() {
        final List<Mirror> mirrors = mirrors(100);
        final Map<String, String> values = new HashMap<>();
        IntStream.range(0, 5_000).forEach(i -> values.put("room/" + i % 50 + "/" + i, "on"));
        addPeer(PEER, values);
        assertEquals(50, tasks.size());
        assertEquals(5_000, markedVersions(mirrors));
        drain();
        mirrors.forEach(Mirror::assertCurrent);
    }

    @Test
    void shouldWidenTheRangesOfABlockedListenerAndLoseNothing() {
        final Mirror mirror = mirrors(1).get(0);
        final int writes = 2 * PrefixSubscription.MAX_RANGES;
        for (int i = 0; i < writes; i++) {
            node.updateSelf(mirror.prefix.key("u" + i), "on");
            for (int other = 0; other < 20; other++) {
                node.updateSelf(StoreKey.int64("other"), (long) other);
            }
        }
        assertTrue(mirror.subscription.markedVersionCount() > 10L * writes, "the ranges are not bounded");
        drain();
        assertEquals(writes, calls);
        mirror.assertCurrent();
    }

    private static long usedHeap() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    @Test
    void shouldKeepNoStateWithoutAMatchAndWakeOnlyTheFollowersOfAChangedMember() {
        for (int i = 0; i < 300; i++) {
            addPeer(NodeId.of("n" + i), Map.of(i == 7 ? "room/7/ann" : "load", "on"));
        }
        final long before = usedHeap();
        final List<Mirror> mirrors = mirrors(1_000);
        // State for each of the 300,000 pairs would take more than 50 MB.
        final long retained = usedHeap() - before;
        assertTrue(retained < 8_000_000, retained + " bytes");
        node.watch(StoreKey.utf8("absent"), values -> {});
        drain();

        node.updateNodeStatus(NodeId.of("n1"), NodeStatus.DOWN);
        assertEquals(0, tasks.size());
        for (final NodeStatus status : List.of(NodeStatus.DOWN, NodeStatus.UP)) {
            node.updateNodeStatus(NodeId.of("n7"), status);
            assertEquals(1, tasks.size());
            drain();
            mirrors.get(7).assertCurrent();
        }
        assertEquals(3, calls);

        replace(NodeId.of("n7"), Map.of("load", "on"));
        drain();
        node.updateNodeStatus(NodeId.of("n7"), NodeStatus.DOWN);
        assertEquals(0, tasks.size());
    }

    /** The codec runs between a subscription's read and its registration as a follower. */
    @Test
    void shouldNoticeAFailureDuringTheFirstRead() {
        addPeer(PEER, Map.of("key", "on"));
        final AtomicReference<Map<NodeId, String>> watched = new AtomicReference<>();
        final ValueCodec<String> failing = ValueCodec.text(text -> text, text -> {
            node.updateNodeStatus(PEER, NodeStatus.DOWN);
            return text;
        });
        node.watch(StoreKey.of("key", failing), watched::set);
        drain();
        assertEquals(Map.of(), watched.get());
    }

    /** The router forgets an owner whose record is gone, and the first subscription that follows it makes it known again. */
    @Test
    void shouldRefuseEveryFollowerThatReadARecordBeforeItWasDropped() {
        final List<Mirror> mirrors = mirrors(2);
        final ChangeRouter router = mirrors.get(0).subscription.router;
        final long resetsBeforeRead = router.resetCount();
        router.onChanged(PEER, true);
        router.routeChanges(false);
        for (final Mirror mirror : mirrors) {
            assertFalse(router.tryFollow(mirror.subscription, PEER, resetsBeforeRead), mirror.prefix.text());
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldAgreeWithTheStoreWhateverChangesWhileListenersLag(final long seed) {
        final Random random = new Random(seed);
        final List<NodeId> peers = List.of(PEER, NodeId.of("other"));
        peers.forEach(peer -> addPeer(peer, Map.of("load", "on")));
        final List<Mirror> mirrors = new ArrayList<>(mirrors(3));
        final StoreKey<String> key = StoreKey.utf8("room/0/0");
        final AtomicReference<Map<NodeId, String>> watched = new AtomicReference<>();
        Subscription watch = node.watch(key, watched::set);
        for (int step = 1; step <= 2_000; step++) {
            final NodeId peer = peers.get(random.nextInt(2));
            switch (random.nextInt(10)) {
                case 0, 1 -> node.updateSelf(StoreKey.utf8(drawKey(random)), "v" + random.nextInt(3));
                case 2 -> node.removeSelf(StoreKey.utf8(drawKey(random)));
                case 3, 4 -> replace(peer, Map.of(drawKey(random), "v" + random.nextInt(3), "load", "on"));
                case 5 -> node.updateNodeStatus(peer, random.nextInt(3) == 0 ? NodeStatus.DOWN : NodeStatus.UP);
                case 6 -> {
                    mirrors.remove(random.nextInt(mirrors.size())).subscription.close();
                    mirrors.add(new Mirror(KeyPrefix.utf8(drawKey(random).substring(0, random.nextInt(9)))));
                }
                case 7 -> {
                    watch.close();
                    watch = node.watch(key, watched::set);
                }
                default -> {
                    if (!tasks.isEmpty()) {
                        tasks.remove().run();
                    }
                }
            }
            if (step % 10 == 0) {
                drain();
                mirrors.forEach(Mirror::assertCurrent);
                assertEquals(node.values(key), watched.get());
            }
        }
    }

    private static String drawKey(final Random random) {
        return "room/" + random.nextInt(3) + "/" + random.nextInt(2);
    }
}

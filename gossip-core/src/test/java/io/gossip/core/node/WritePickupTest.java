package io.gossip.core.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipStore;
import io.gossip.NodeId;
import io.gossip.NodeUpdate;
import io.gossip.Spread;
import io.gossip.StoreKey;
import io.gossip.core.fixture.Cluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WritePickupTest {
    private static final StoreKey<Long> KEY = StoreKey.int64("offset");

    private final Net net = new Net();
    private final List<Net.Peer> nodes = IntStream.range(0, 4)
            .mapToObj(n -> net.start(n, Cluster.config(n).build(), 0))
            .toList();
    private final Net.Peer owner = nodes.get(0);
    private final GossipStore store = owner.node.store();
    private long last;

    @BeforeEach
    void join() {
        final Map<NodeId, NodeUpdate> members = new HashMap<>();
        nodes.forEach(peer -> members.put(Cluster.id(peer.n), NodeUpdate.member(Cluster.address(peer.n))));
        nodes.forEach(peer -> peer.node.updateCluster(members));
        write(1);
        net.run(Duration.ofSeconds(10));
    }

    private void write(final int count) {
        for (int i = 0; i < count; i++) {
            store.updateSelf(KEY, ++last);
        }
    }

    private void stream(final int steps) {
        for (int i = 0; i < steps; i++) {
            write(20);
            net.run(Duration.ofNanos(100_000));
        }
    }

    private void assertAllHoldTheLastWrite() {
        for (final Net.Peer peer : nodes) {
            assertEquals(Optional.of(last), peer.node.store().value(Cluster.id(0), KEY));
        }
    }

    @Test
    void shouldWakeTheProtocolThreadOnceForAllWritesBetweenTwoCycles() {
        final long before = owner.transport.wakeups();
        write(100);
        assertEquals(before + 1, owner.transport.wakeups());
    }

    @Test
    void shouldPollDuringAStreamAndPickUpALoneWriteAtOnceAfterwards() {
        stream(10);
        final long before = owner.transport.wakeups();
        stream(200);
        assertEquals(before, owner.transport.wakeups());
        net.run(Duration.ofMillis(50));
        assertAllHoldTheLastWrite();

        write(1);
        assertEquals(before + 1, owner.transport.wakeups());
        assertTrue(owner.node.nextDeadlineNs() <= net.nowNs);
    }

    @Test
    void shouldSendTheLastWriteOfAStreamBeforeItLeaves() {
        stream(15);
        write(1);
        owner.node.leave(net.nowNs);
        net.run(Duration.ofSeconds(2));
        assertAllHoldTheLastWrite();
    }

    @Test
    void shouldPickUpAStreamAgainWhenItsFirstPickUpFails() {
        write(1);
        owner.node.doWork(net.nowNs);
        owner.memory.keyListener(new FullHeap());
        write(20);
        assertThrows(OutOfMemoryError.class, () -> owner.node.doWork(net.nowNs));
        owner.memory.keyListener(KeyListener.NONE);

        net.run(Duration.ofMillis(50));
        assertAllHoldTheLastWrite();
    }

    @Test
    void shouldDelayTheLeaveWhileAnotherThreadHoldsTheLockOverAnEarlierWrite() throws InterruptedException {
        write(1);
        whileLocked(() -> {
            owner.node.leave(net.nowNs);
            net.run(Duration.ofMillis(900));
        });
        net.run(Duration.ofSeconds(2));
        assertAllHoldTheLastWrite();
        assertTrue(owner.node.isStopped());
    }

    @Test
    void shouldNotTakeEqualRootHashesForTheReplicationOfAnUnfoldedWrite() throws InterruptedException {
        write(1);
        final Spread spread = owner.memory.messenger.spread(Duration.ofMinutes(1));
        whileLocked(() -> net.run(Duration.ofSeconds(10)));
        assertEquals(nodes.size() - 1, spread.missing().size());

        net.run(Duration.ofSeconds(3));
        assertAllHoldTheLastWrite();
        assertEquals(Set.of(), spread.missing());
    }

    /** Runs an action while another thread holds the writers' lock, so that no overwrite is folded. */
    private void whileLocked(final Runnable action) throws InterruptedException {
        final CompletableFuture<Void> locked = new CompletableFuture<>();
        final CompletableFuture<Void> released = new CompletableFuture<>();
        final Thread holder = new Thread(() -> owner.memory.self().inTurn(() -> {
            locked.complete(null);
            return released.join();
        }));
        holder.start();
        locked.join();
        try {
            action.run();
        } finally {
            released.complete(null);
        }
        holder.join();
    }

    /** Fails the announcement of own writes, as a full heap would. */
    private static final class FullHeap implements KeyListener {
        @Override
        public Set<String> keys() {
            return Set.of();
        }

        @Override
        public void onValues(final OwnerValues values) {}

        @Override
        public void onOwnWrite() {
            throw new OutOfMemoryError("thrown by the test");
        }
    }
}

package io.gossip.core.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipStore;
import io.gossip.NodeId;
import io.gossip.NodeUpdate;
import io.gossip.StoreKey;
import io.gossip.core.fixture.Cluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    void shouldDelayTheLeaveWhileAnotherThreadHoldsTheLockOverAnEarlierWrite() throws InterruptedException {
        write(1);
        final CompletableFuture<Void> locked = new CompletableFuture<>();
        final CompletableFuture<Void> released = new CompletableFuture<>();
        final Thread holder = new Thread(() -> owner.memory.self().inTurn(() -> {
            locked.complete(null);
            return released.join();
        }));
        holder.start();
        locked.join();
        try {
            owner.node.leave(net.nowNs);
            net.run(Duration.ofMillis(900));
        } finally {
            released.complete(null);
        }
        holder.join();
        net.run(Duration.ofSeconds(2));
        assertAllHoldTheLastWrite();
        assertTrue(owner.node.isStopped());
    }
}

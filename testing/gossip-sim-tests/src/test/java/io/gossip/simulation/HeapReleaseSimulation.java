package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.StoreKey;
import io.gossip.core.pool.BufferPool;
import io.gossip.hostile.HeldObjects;
import io.gossip.sim.VirtualCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node gives up the heap that only makes it faster when it is idle or closed. */
class HeapReleaseSimulation {
    @Test
    void shouldEmptyThePoolsOfSenderAndReceiverWhenIdle() {
        final VirtualCluster cluster = VirtualCluster.builder().nodes(2).seed(1).start();
        final Object sender = cluster.node("n0").node();
        final Object receiver = cluster.node("n1").node();
        cluster.run(Duration.ofSeconds(5));
        cluster.write("n0", StoreKey.bytes("fragmented"), new byte[5_000]);
        cluster.run(Duration.ofSeconds(5));
        assertTrue(pooledLength(sender) >= 5_000);
        assertTrue(pooledLength(receiver) >= 5_000);
        assertEquals(1, held(sender, "BulkSender$Transfer").size());

        cluster.run(Duration.ofSeconds(10));

        assertEquals(0, pooledLength(sender));
        assertEquals(0, pooledLength(receiver));
        assertEquals(List.of(), held(sender, "BulkSender$Transfer"));
    }

    @Test
    void shouldDropThePagesOfTheSharedBudgetWhenClosed() {
        final Gossiper node = Gossiper.node("a").build();
        try (node) {
            for (int i = 0; i < 400; i++) {
                node.updateSelf(StoreKey.bytes("k" + i % 200), new byte[64]);
            }
            assertEquals(1, held(node, "CellPages").size());
        }

        assertEquals(List.of(), held(node, "CellPages"));
    }

    @Test
    void shouldShareNoBudgetWhenSimulated() {
        final VirtualCluster cluster = VirtualCluster.builder().nodes(2).seed(1).start();

        assertNotEquals(
                held(cluster.node("n0").node(), "SharedPageBudget"),
                held(cluster.node("n1").node(), "SharedPageBudget"));
    }

    private static int pooledLength(final Object node) {
        return held(node, "BufferPool").stream()
                .mapToInt(pool -> ((BufferPool) pool).pooledLength())
                .sum();
    }

    /** The simulator's own objects would lead to the other nodes. */
    private static List<Object> held(final Object node, final String className) {
        return HeldObjects.stream(node, type -> !type.getName().startsWith("io.gossip.sim."))
                .filter(object -> object.getClass().getName().endsWith("." + className))
                .toList();
    }
}

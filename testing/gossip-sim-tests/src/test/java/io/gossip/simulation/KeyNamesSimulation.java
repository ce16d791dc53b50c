package io.gossip.simulation;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gossip.Gossiper;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.Topic;
import io.gossip.services.Services;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The calls that list keys must not copy values. */
class KeyNamesSimulation {
    private static final int KEYS = 20;
    private static final int VALUE_LENGTH = 60_000;

    private static void assertCopiesNoValue(final Runnable call) {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        call.run();
        final long before = threads.getCurrentThreadAllocatedBytes();
        call.run();
        final long bytes = threads.getCurrentThreadAllocatedBytes() - before;
        assertTrue(bytes < VALUE_LENGTH, "bytes=" + bytes);
    }

    @Test
    void shouldListTheLiveKeysWithoutTheirValues() {
        final VirtualCluster cluster = VirtualCluster.builder().nodes(2).start();
        for (final VirtualNode node : cluster.nodes()) {
            IntStream.rangeClosed(0, KEYS)
                    .forEach(i -> node.store().updateSelf(StoreKey.bytes(node.id() + "/" + i), new byte[VALUE_LENGTH]));
            node.store().removeSelf(StoreKey.bytes(node.id() + "/0"));
            node.messenger().publish(Topic.utf8("topic"), "an event is no key");
        }
        cluster.run(ofSeconds(3));
        final Gossiper node = cluster.node("n0").gossiper();

        assertCopiesNoValue(() -> assertEquals(2 * KEYS, node.storeKeys().size()));
        assertCopiesNoValue(() -> assertEquals(
                Optional.of(KEYS), node.moduleSupport().keysOf(NodeId.of("n1")).map(Set::size)));
        assertCopiesNoValue(() -> assertTrue(Services.of(node).names().isEmpty()));
    }
}

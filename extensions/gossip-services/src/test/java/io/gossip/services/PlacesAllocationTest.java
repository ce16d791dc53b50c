package io.gossip.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gossip.Gossiper;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.spi.service.PlaceRecord;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The garbage of a query follows the size of its result, and not the number of members or slots. */
class PlacesAllocationTest {
    private static long fewestBytes(final IntConsumer call) {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long fewest = Long.MAX_VALUE;
        for (int i = 0; i < 10; i++) {
            final long before = threads.getCurrentThreadAllocatedBytes();
            call.accept(i);
            fewest = Math.min(fewest, threads.getCurrentThreadAllocatedBytes() - before);
        }
        return fewest;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 2_000})
    void shouldSelectTheOwnersOfANewSlotWithoutGarbageForEachMember(final int zones) {
        final Map<NodeId, PlaceRecord> members = new HashMap<>();
        for (int i = 0; i < 2_000; i++) {
            members.put(NodeId.of("n" + i), new PlaceRecord(PlaceRecord.USUAL_WEIGHT, "z" + i % zones, ""));
        }
        final RendezvousTable table = new RendezvousTable(members, 3);
        final long bytes = fewestBytes(slot -> table.ownersOfSlot(slot));
        assertTrue(bytes < members.size(), () -> "bytes=" + bytes);
    }

    @Test
    void shouldAllocateOnlyTheResultWhileThePlacementIsUnchanged() {
        try (Gossiper node = Gossiper.node("a").build();
                Places places = Places.of(node, "accounts", 2)) {
            places.join();
            places.shares().clear();
            node.updateSelf(StoreKey.int64("load"), 1L);

            assertEquals(0, fewestBytes(key -> places.members(key)));
            final long bytes = fewestBytes(any -> places.shares());
            assertTrue(bytes < 500, () -> "bytes=" + bytes);
            assertEquals(Map.of(node.nodeId(), 1.0), places.shares());
        }
    }
}

package io.gossip.duties.vote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gossip.NodeId;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.DutyRecord;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** While all shards are in place, the cost of an assignment is the sum of a part for each member and a part for each shard. */
class ShardAssignmentCostTest {
    private static final int SHARDS = DutyPart.MAX_PARTS;

    private static Map<NodeId, DutyRecord> balanced(final int members) {
        final Map<NodeId, DutyRecord> up = new HashMap<>();
        for (int i = 0; i < members; i++) {
            final Map<DutyPart, DutyRecord.Held> held = new HashMap<>();
            for (int shard = i; shard < SHARDS; shard += members) {
                held.put(new DutyPart("orders", shard), new DutyRecord.Held(1, 1));
            }
            up.put(
                    NodeId.of("n" + i),
                    new DutyRecord(Map.of("orders", SHARDS), Set.of(), held, Map.of(), 0, 0, DutyRecord.REVISION));
        }
        return up;
    }

    private static long allocatedBytes(final Map<NodeId, DutyRecord> up) {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final long before = threads.getCurrentThreadAllocatedBytes();
        assertEquals(SHARDS, ShardAssignment.of(up).size());
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    @Test
    void shouldAllocateLessThanHalfABitForEachPairOfMemberAndShard() {
        final int members = 5_000;
        final Map<NodeId, DutyRecord> few = balanced(10);
        final Map<NodeId, DutyRecord> many = balanced(members);
        long ofFew = Long.MAX_VALUE;
        long ofMany = Long.MAX_VALUE;
        for (int round = 0; round < 3; round++) {
            ofFew = Math.min(ofFew, allocatedBytes(few));
            ofMany = Math.min(ofMany, allocatedBytes(many));
        }
        final long perMember = (ofMany - ofFew) / members;
        assertTrue(perMember < SHARDS / Byte.SIZE / 2, () -> "bytes for each member=" + perMember);
    }
}

package io.gossip.duties.vote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeId;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.DutyRecord;
import io.gossip.spi.duty.DutyRecord.Held;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A thousand parts on 30 members, whether they are of one duty or of as many. */
class ShardAssignmentTest {
    private static final int PARTS = 1_000;

    private static Map<NodeId, DutyRecord> members(
            final int count, final int duties, final Map<DutyPart, NodeId> holders) {
        final Map<String, Integer> offers = new TreeMap<>();
        for (int i = 0; i < duties; i++) {
            offers.put("duty" + i, PARTS / duties);
        }
        final Map<NodeId, DutyRecord> members = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            final NodeId id = NodeId.of("n" + i);
            final Map<DutyPart, Held> held = new HashMap<>();
            holders.forEach((part, holder) -> {
                if (holder.equals(id)) {
                    held.put(part, new Held(1, 1));
                }
            });
            members.put(id, new DutyRecord(offers, Set.of(), held, Map.of(), 0, 0));
        }
        return members;
    }

    private static void assertFair(final Map<DutyPart, NodeId> proposed, final int members) {
        assertEquals(PARTS, proposed.size());
        final int share = (PARTS + members - 1) / members;
        for (final NodeId member : Set.copyOf(proposed.values())) {
            final int count = Collections.frequency(proposed.values(), member);
            assertTrue(count <= share, () -> member + " has " + count);
        }
    }

    private static long moved(final Map<DutyPart, NodeId> before, final Map<DutyPart, NodeId> after) {
        return before.entrySet().stream()
                .filter(part -> !part.getValue().equals(after.get(part.getKey())))
                .count();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10, PARTS})
    void shouldGiveNobodyMoreThanItsShareAndMoveNothingWithoutNeed(final int duties) {
        final Map<DutyPart, NodeId> first = ShardAssignment.of(members(30, duties, Map.of()));
        assertFair(first, 30);
        assertEquals(first, ShardAssignment.of(members(30, duties, first)));

        final Map<DutyPart, NodeId> afterALoss = ShardAssignment.of(members(29, duties, first));
        assertFair(afterALoss, 29);
        final long lost = Collections.frequency(first.values(), NodeId.of("n29"));
        final long others = moved(first, afterALoss) - lost;
        // With ten duties there are members that have a part too many of one.
        assertTrue(others <= (duties == 10 ? 5 : 0), () -> "moved besides=" + others);

        final Map<DutyPart, NodeId> afterAGain = ShardAssignment.of(members(30, duties, afterALoss));
        assertFair(afterAGain, 30);
        final int above = Set.copyOf(afterALoss.values()).stream()
                .mapToInt(member -> Math.max(0, Collections.frequency(afterALoss.values(), member) - 34))
                .sum();
        final long moved = moved(afterALoss, afterAGain);
        assertTrue(moved <= above + (duties == 10 ? 5 : 0), () -> "moved=" + moved + " above their share=" + above);
    }
}

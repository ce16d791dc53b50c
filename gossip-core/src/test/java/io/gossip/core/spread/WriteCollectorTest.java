package io.gossip.core.spread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Parts;
import io.gossip.core.membership.Member;
import io.gossip.core.task.TimedTask;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member collects the writes of others even if it has no linger itself. */
class WriteCollectorTest extends BroadcastFixture {
    private final List<String> released = new ArrayList<>();
    private final WriteCollector collector =
            new WriteCollector(6 * Cluster.MS, (owner, from, nowNs) -> released.add(owner + ":" + from));

    @Test
    void shouldKeepTheEarliestDeadlineAndTheFirstVersionOfEachOwner() {
        collector.add(1, 10, 0);
        collector.add(2, 20, Cluster.MS);
        collector.add(1, 11, 2 * Cluster.MS);
        assertEquals(6 * Cluster.MS, collector.deadlineNs());

        collector.release(6 * Cluster.MS);

        assertEquals(List.of("1:10", "2:20"), released.stream().sorted().toList());
        assertEquals(TimedTask.NEVER, collector.deadlineNs());
    }

    @Test
    void shouldReleaseAllWhenItIsFull() {
        LongStream.rangeClosed(0, WriteCollector.CAPACITY).forEach(owner -> collector.add(owner, 0, 0));

        assertEquals(WriteCollector.CAPACITY, released.size());
    }

    @ParameterizedTest
    @CsvSource({"-1, false, 1000", "-2, false, 0", "-1, true, 0"})
    void shouldWaitOnlyForTheWholeRangeAndNotDuringALeave(
            final long rangeTo, final boolean isLeaving, final long millis) {
        begin(MEMBERS, Parts.PLENTY);
        if (isLeaving) {
            broadcaster.flush(NOW_NS);
        }

        broadcaster.forward(Cluster.hash(1), 7, 1, false, 0, rangeTo, 0, NOW_NS);

        assertEquals(NOW_NS + millis * Cluster.MS, broadcaster.deadlineNs());
    }

    @Test
    void shouldIgnoreTheReminderOfAWriteThatHasBeenBroadcast() {
        begin(MEMBERS, Parts.PLENTY);
        final int secondAttempt = 2;
        broadcaster.forward(Cluster.hash(1), 7, 1, false, 0, -1, secondAttempt, NOW_NS);
        assertEquals(NOW_NS, broadcaster.deadlineNs());
        broadcaster.run(NOW_NS);
        broadcaster.forward(Cluster.hash(2), 7, 1, false, 0, -1, 0, NOW_NS);

        broadcaster.forward(Cluster.hash(1), 7, 1, false, 0, -1, secondAttempt, NOW_NS);

        assertEquals(NOW_NS + 1_000 * Cluster.MS, broadcaster.deadlineNs());
    }

    @Test
    void shouldSplitALargeClusterAmongCollectorsOnWhichTheMembersAgree() {
        final Map<Long, Integer> groupSizes = new HashMap<>();
        for (int self = 0; self < 40; self++) {
            final Parts node = new Parts(self, 42, Parts.PLENTY);
            IntStream.range(0, 40).forEach(n -> node.membership.apply(Cluster.alive(n), false, 0));
            final Member first = new BroadcastTree(node.table, node.identity.hash(), false, node.random, 8)
                    .firstOfGroup(16, member -> true);
            groupSizes.merge(first == null ? node.identity.hash() : first.hash(), 1, Integer::sum);
        }

        assertTrue(groupSizes.size() <= 5 && Collections.max(groupSizes.values()) <= 16, groupSizes::toString);
    }
}

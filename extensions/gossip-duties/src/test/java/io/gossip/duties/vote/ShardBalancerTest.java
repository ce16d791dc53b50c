package io.gossip.duties.vote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.spi.duty.DutyPart;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Random duties on clusters that grow and shrink. */
class ShardBalancerTest {
    private final SplittableRandom random = new SplittableRandom(1);

    private List<DutyPart> shards(final int duties) {
        final List<DutyPart> shards = new ArrayList<>();
        for (int duty = 0; duty < duties; duty++) {
            final String name = "duty" + duty;
            IntStream.range(0, random.nextBoolean() ? 1 : random.nextInt(1, 70))
                    .forEach(number -> shards.add(new DutyPart(name, number)));
        }
        return shards;
    }

    private static Map<DutyPart, Integer> assign(
            final List<DutyPart> shards, final int members, final Map<DutyPart, Integer> holders) {
        final Map<DutyPart, Integer> assignment = new HashMap<>();
        new ShardBalancer(
                        LongStream.range(0, members).map(Ballot::mixed).toArray(),
                        shard -> holders.getOrDefault(shard, members) < members ? holders.get(shard) : -1)
                .assign(shards, assignment::put);
        return assignment;
    }

    private static int[] loads(
            final Map<DutyPart, Integer> assignment, final int members, final Predicate<DutyPart> which) {
        final int[] loads = new int[members];
        assignment.forEach((shard, member) -> {
            if (member < members && which.test(shard)) {
                loads[member]++;
            }
        });
        return loads;
    }

    private static void assertEven(final int[] loads) {
        final IntSummaryStatistics spread = Arrays.stream(loads).summaryStatistics();
        assertTrue(spread.getMax() - spread.getMin() <= 1, () -> Arrays.toString(loads));
    }

    @Test
    void shouldKeepLoadsWithinOneForEachDutyAndInTotalAndThenMoveNothing() {
        for (int run = 0; run < 100; run++) {
            final List<DutyPart> shards = shards(random.nextInt(1, 9));
            final int members = random.nextInt(1, 25);
            final Map<DutyPart, Integer> after =
                    assign(shards, members, assign(shards, random.nextInt(1, 25), Map.of()));
            assertEquals(shards.size(), after.size());
            assertEven(loads(after, members, shard -> true));
            shards.stream()
                    .map(DutyPart::duty)
                    .distinct()
                    .forEach(duty -> assertEven(
                            loads(after, members, shard -> shard.duty().equals(duty))));
            assertEquals(after, assign(shards, members, after));
        }
    }

    @Test
    void shouldRebalanceOneDutyWithTheFewestMoves() {
        for (int run = 0; run < 100; run++) {
            final List<DutyPart> shards = shards(1);
            final int members = random.nextInt(1, 25);
            final Map<DutyPart, Integer> before = assign(shards, random.nextInt(1, 25), Map.of());
            final Map<DutyPart, Integer> after = assign(shards, members, before);

            final int base = shards.size() / members;
            final int[] held = loads(before, members, shard -> true);
            final long mayStay = Arrays.stream(held)
                            .map(load -> Math.min(load, base))
                            .sum()
                    + Math.min(
                            shards.size() % members,
                            Arrays.stream(held).filter(load -> load > base).count());
            assertEquals(
                    mayStay,
                    shards.stream()
                            .filter(shard -> before.get(shard).equals(after.get(shard)))
                            .count());
        }
    }
}

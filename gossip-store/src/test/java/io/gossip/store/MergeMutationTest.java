package io.gossip.store;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.store.MergeAdversary.Stat;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A rule nobody misses is none: each one switched off must be noticed. */
final class MergeMutationTest {
    private static final int RUNS = 60;

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    @DisplayName("N15: the adversary notices each safety rule that is switched off")
    void shouldBeCaughtWhenSwitchedOff(final Mutation mutation) {
        final Map<Stat, Long> stats = new EnumMap<>(Stat.class);
        assertTrue(
                LongStream.range(0, RUNS).anyMatch(seed -> MergeAdversary.run(seed, mutation, stats) != null),
                () -> "nobody noticed that a rule is off, mutation=" + mutation + " runs=" + RUNS);
    }
}

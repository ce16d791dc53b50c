package io.gossip.core.messenger.unicast;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.gossip.core.wire.LetterKind;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each query and direct message is delivered once, which requires remembering the highest evicted sequence number. */
class DeduplicationMutationTest {
    private static final int RUNS = 10;

    @ParameterizedTest
    @EnumSource(names = {"ASKED", "TOLD"})
    void shouldHearEachOnceM7(final LetterKind kind) {
        for (long seed = 0; seed < RUNS; seed++) {
            final long failed = seed;
            assertNull(new DeduplicationRun(seed, kind, false).run(), () -> "seed=" + failed);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"ASKED", "TOLD"})
    void shouldHearSomeAgainWhenTheLargestNumberIsForgotten(final LetterKind kind) {
        assertNotNull(new DeduplicationRun(0, kind, true).run());
    }
}

package io.gossip.fuzz;

import io.gossip.it.LongTests;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A short run over every reader: its corpus, and mutations of it. {@link FuzzRun} does as many as you like. */
@Tag("long")
class FuzzTest {
    private static final int INPUTS = LongTests.areOn() ? 10_000 : 2_000;

    @ParameterizedTest
    @EnumSource
    void shouldKeepTheRulesWhateverIsRead(final FuzzedReader reader) {
        FuzzRun.mutate(reader, INPUTS, 1);
    }
}

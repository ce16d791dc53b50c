package io.gossip.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WideBudgetTest {
    @ParameterizedTest
    @CsvSource({
        "1000, 3, 3, true, false",
        "1000, 4, 0, false, false",
        "70, 0, 0, true, false",
        "69, 0, 0, false, false",
        "134, 1, 0, true, false",
        "134, 1, 1, false, false",
        "32, 0, 0, false, false",
        "31, 0, 0, false, true"
    })
    void shouldLeaveSpaceForOrdinaryPublications(
            final long freeMebibytes,
            final int count,
            final int pending,
            final boolean isAdmitted,
            final boolean isExhausted) {
        final WideBudget budget = new WideBudget(() -> freeMebibytes << 20, new AeronCounters());

        assertEquals(isAdmitted, budget.admits(count, pending));
        assertEquals(isExhausted, budget.isExhausted());
    }
}

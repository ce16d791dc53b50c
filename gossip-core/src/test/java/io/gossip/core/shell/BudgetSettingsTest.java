package io.gossip.core.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.InvalidValueException;
import io.gossip.core.flow.SendLimits;
import io.gossip.core.node.NodeBudgets;
import org.junit.jupiter.api.Test;

/** The budgets that a node gets from the builder. No node is started. */
class BudgetSettingsTest {
    private static GossiperBuilder builder() {
        return Gossiper.builder().nodeId("node");
    }

    private static void assertBudgets(final long least, final long most, final GossiperBuilder builder) {
        try (Gossiper gossiper = builder.build()) {
            final SendLimits budgets = NodeBudgets.of(((NodeGossiper) gossiper).memory);
            assertEquals(least, budgets.bytesPerSecond());
            assertEquals(most, budgets.maxBytesPerSecond());
        }
    }

    private static void assertRefused(final String expected, final GossiperBuilder builder) {
        final InvalidValueException error = assertThrows(InvalidValueException.class, builder::build);
        assertTrue(error.getMessage().contains(expected), error.getMessage());
    }

    @Test
    void shouldAllowAMillionBytesWhenNoBudgetIsSet() {
        assertBudgets(64_000, 1_000_000, builder());
    }

    @Test
    void shouldFixTheBudgetWhenOnlyByteBudgetIsSet() {
        assertBudgets(64_000, 64_000, builder().byteBudget(64_000));
        assertBudgets(2_000_000, 2_000_000, builder().byteBudget(2_000_000));
    }

    @Test
    void shouldTakeBothBudgetsWhenBothAreSet() {
        assertBudgets(10_000, 50_000, builder().maxByteBudget(50_000).byteBudget(10_000));
        assertBudgets(10_000, 10_000, builder().byteBudget(10_000).maxByteBudget(10_000));
    }

    @Test
    void shouldRefuseMaxByteBudgetWhenItIsBelowByteBudget() {
        assertRefused(
                "maxByteBudget=9999 byteBudget=10000",
                builder().byteBudget(10_000).maxByteBudget(9_999));
        assertRefused("maxByteBudget=63999 byteBudget=64000", builder().maxByteBudget(63_999));
    }
}

package io.gossip.core.node;

import io.gossip.core.spread.Budgets;

/** Shows tests of other packages the budgets that a node's next run gets. */
public final class NodeBudgets {
    private NodeBudgets() {}

    public static Budgets of(final NodeMemory memory) {
        return memory.budgets();
    }
}

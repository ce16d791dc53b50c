package io.gossip.core.node;

import io.gossip.core.flow.SendLimits;

/** Shows tests of other packages the budgets that a node's next run gets. */
public final class NodeBudgets {
    private NodeBudgets() {}

    public static SendLimits of(final NodeMemory memory) {
        return memory.sendLimits();
    }
}

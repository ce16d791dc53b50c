package io.gossip.core.shell.system;

import io.gossip.core.node.GossipNode;

/** What the process does for a running node besides its cycles. Protocol thread only; never blocks. */
public interface Upkeep {
    /**
     * Does what is due.
     *
     * @return things done
     */
    int run(GossipNode node, long nowNs);

    /** @return when {@link #run} is wanted next */
    long deadlineNs();
}

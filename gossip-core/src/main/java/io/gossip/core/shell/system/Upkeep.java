package io.gossip.core.shell.system;

import io.gossip.core.node.GossipNode;

/** A periodic task of the shell that runs beside a node's duty cycles. It runs on the protocol thread and must not block. */
public interface Upkeep {
    /** Performs the work that is due and returns its amount. */
    int run(GossipNode node, long nowNs);

    /** Returns when {@link #run} should next be called. */
    long deadlineNs();
}

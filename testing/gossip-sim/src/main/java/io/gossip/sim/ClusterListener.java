package io.gossip.sim;

import io.gossip.NodeId;

/** Hears of what the nodes of a virtual cluster report, on the simulation's thread. */
@FunctionalInterface
public interface ClusterListener {
    /**
     * A node reported an event; must not throw, nor change anything.
     *
     * @param observer who reported it
     * @param event what, and when
     */
    void onEvent(NodeId observer, ObservedEvent event);
}

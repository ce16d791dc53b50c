package io.gossip.sim.scenario;

import io.gossip.sim.experiment.Scenario;

/** Nodes write, all of them unless told otherwise, and nothing happens to the cluster. */
interface Writing extends Scenario {
    @Override
    default int affected(final int nodes) {
        return nodes;
    }

    @Override
    default boolean isHarmless() {
        return true;
    }
}

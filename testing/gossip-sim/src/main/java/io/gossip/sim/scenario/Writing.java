package io.gossip.sim.scenario;

import io.gossip.sim.experiment.Scenario;

/** A scenario with writes and no faults. By default, all nodes write. */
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

package io.gossip.sim.scenario;

import io.gossip.sim.experiment.Scenario;
import io.gossip.sim.experiment.Stage;
import java.time.Duration;

/** Nodes are killed at the same moment and stay dead. */
final class Crash implements Scenario {
    @Override
    public String name() {
        return "crash";
    }

    @Override
    public String summary() {
        return "some nodes are killed at the same moment";
    }

    @Override
    public Duration duration() {
        return Duration.ofMinutes(1);
    }

    @Override
    public int affected(final int nodes) {
        return Share.of(nodes, 1);
    }

    @Override
    public void play(final Stage stage) {
        stage.affected().forEach(stage::crash);
        stage.run(stage.left());
    }
}

package io.gossip.sim.scenario;

import io.gossip.sim.experiment.Scenario;
import io.gossip.sim.experiment.Stage;
import java.time.Duration;

/** Many nodes are killed at the same moment, start again at once with nothing in memory, and write a key. */
final class MassRestart implements Scenario {
    private static final Duration DOWN = Duration.ofSeconds(1);

    @Override
    public String name() {
        return "restart";
    }

    @Override
    public String summary() {
        return "nodes are killed at the same moment, start again with empty memory a second later, and write a key";
    }

    @Override
    public Duration duration() {
        return Duration.ofMinutes(1);
    }

    @Override
    public int affected(final int nodes) {
        return Share.of(nodes, 50);
    }

    @Override
    public void play(final Stage stage) {
        stage.affected().forEach(stage::crash);
        stage.run(DOWN);
        stage.affected().forEach(stage::restart);
        stage.publish(stage.affected(), 1);
        stage.awaitSpread(stage.affected());
        stage.run(stage.left());
    }
}

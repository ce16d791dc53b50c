package io.gossip.sim.scenario;

import io.gossip.sim.experiment.Scenario;
import io.gossip.sim.experiment.Stage;
import java.time.Duration;

/** Pauses several processes at the same moment, as SIGSTOP does, and resumes them at the end. */
final class Freeze implements Scenario {
    @Override
    public String name() {
        return "freeze";
    }

    @Override
    public String summary() {
        return "some nodes are paused at the same moment, as by SIGSTOP";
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
        stage.affected().forEach(id -> {
            stage.impair(id);
            stage.cluster().pause(id);
        });
        stage.run(stage.left());
        stage.affected().forEach(id -> {
            stage.cluster().resume(id);
            stage.relieve(id);
        });
    }
}

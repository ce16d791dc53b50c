package io.gossip.sim.scenario;

import io.gossip.sim.experiment.Scenario;
import io.gossip.sim.experiment.Stage;
import java.time.Duration;

/** Processes are stopped at the same moment and not killed, as by SIGSTOP; they go on when the time is over. */
final class Freeze implements Scenario {
    @Override
    public String name() {
        return "freeze";
    }

    @Override
    public String summary() {
        return "some nodes stand still from the same moment on, as by SIGSTOP";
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

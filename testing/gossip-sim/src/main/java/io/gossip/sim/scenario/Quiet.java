package io.gossip.sim.scenario;

import io.gossip.sim.experiment.Scenario;
import io.gossip.sim.experiment.Stage;
import java.time.Duration;

/** Nothing happens: what is sent is what an idle cluster costs. */
final class Quiet implements Scenario {
    @Override
    public String name() {
        return "quiet";
    }

    @Override
    public String summary() {
        return "nothing happens";
    }

    @Override
    public Duration duration() {
        return Duration.ofMinutes(1);
    }

    @Override
    public int affected(final int nodes) {
        return 0;
    }

    @Override
    public boolean isHarmless() {
        return true;
    }

    @Override
    public void play(final Stage stage) {
        stage.run(stage.left());
    }
}

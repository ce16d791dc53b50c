package io.gossip.sim.scenario;

import io.gossip.sim.experiment.Stage;
import java.time.Duration;

/** Many nodes write at the same moment; and again when all have everything. */
final class WriteBurst implements Writing {
    private static final int PAUSE_TICKS = 15;

    @Override
    public String name() {
        return "burst";
    }

    @Override
    public String summary() {
        return "all nodes write a key at once, again and again";
    }

    @Override
    public Duration duration() {
        return Duration.ofSeconds(10);
    }

    @Override
    public void play(final Stage stage) {
        while (!stage.isOver()) {
            stage.publish(stage.affected(), 1);
            stage.awaitSpread(stage.affected());
            stage.run(stage.settings().intervals().tick().multipliedBy(PAUSE_TICKS));
        }
    }
}

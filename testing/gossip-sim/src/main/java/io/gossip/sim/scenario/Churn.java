package io.gossip.sim.scenario;

import io.gossip.sim.experiment.Scenario;
import io.gossip.sim.experiment.Stage;
import java.time.Duration;
import java.util.List;

/** Nodes are killed one after another, evenly over the time; each is started again when as many as a quarter of them are down. */
final class Churn implements Scenario {
    private static final int SHARE_DOWN = 4;

    @Override
    public String name() {
        return "churn";
    }

    @Override
    public String summary() {
        return "one node after another is killed and started again, a quarter of them down at a time";
    }

    @Override
    public Duration duration() {
        return Duration.ofMinutes(2);
    }

    @Override
    public int affected(final int nodes) {
        return Share.of(nodes, 20);
    }

    @Override
    public void play(final Stage stage) {
        final List<String> all = stage.affected();
        final int down = Math.max(1, all.size() / SHARE_DOWN);
        final int steps = all.size() + down;
        final Duration step = stage.left().dividedBy(steps);
        for (int i = 0; i < steps; i++) {
            if (i >= down) {
                stage.restart(all.get(i - down));
            }
            if (i < all.size()) {
                stage.crash(all.get(i));
            }
            stage.run(step);
        }
    }
}

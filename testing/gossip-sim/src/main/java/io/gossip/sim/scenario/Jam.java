package io.gossip.sim.scenario;

import io.gossip.sim.experiment.Scenario;
import io.gossip.sim.experiment.Stage;
import java.time.Duration;

/** Congests a link with background traffic for ten seconds. */
final class Jam implements Scenario {
    private static final Duration FULL = Duration.ofSeconds(10);
    private static final int QUIET_PERCENT = 20;
    private static final int ALL = 100;

    @Override
    public String name() {
        return "jam";
    }

    @Override
    public String summary() {
        return "background traffic congests the last region's link for 10 s, or without regions the links of some nodes";
    }

    @Override
    public Duration duration() {
        return Duration.ofMinutes(2);
    }

    @Override
    public int affected(final int nodes) {
        return Share.of(nodes, 10);
    }

    @Override
    public void play(final Stage stage) {
        stage.run(stage.left().multipliedBy(QUIET_PERCENT).dividedBy(ALL));
        stage.fillLinks();
        stage.run(FULL.compareTo(stage.left()) < 0 ? FULL : stage.left());
        stage.relieveLinks();
        stage.run(stage.left());
    }
}

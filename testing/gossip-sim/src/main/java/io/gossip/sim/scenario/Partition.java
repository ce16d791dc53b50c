package io.gossip.sim.scenario;

import io.gossip.sim.experiment.Scenario;
import io.gossip.sim.experiment.Stage;
import java.time.Duration;

/** The network is split for the whole time, and all nodes write meanwhile; when it is whole again they must find each other. */
final class Partition implements Scenario {
    private static final int KEYS = 8;
    private static final int WRITTEN_AFTER_PERCENT = 90;
    private static final int ALL = 100;

    @Override
    public String name() {
        return "partition";
    }

    @Override
    public String summary() {
        return "nodes are cut off from the rest, all write 8 keys of 64 bytes meanwhile, then it heals";
    }

    @Override
    public Duration duration() {
        return Duration.ofMinutes(2);
    }

    @Override
    public int affected(final int nodes) {
        return Share.of(nodes, 50);
    }

    @Override
    public void play(final Stage stage) {
        stage.partition(stage.affected());
        stage.run(stage.left().multipliedBy(WRITTEN_AFTER_PERCENT).dividedBy(ALL));
        stage.publish(stage.nodes(), KEYS);
        stage.run(stage.left());
        stage.heal();
        stage.awaitSpread(stage.nodes());
    }
}

package io.gossip.sim.scenario;

import io.gossip.sim.experiment.Scenario;
import io.gossip.sim.experiment.Stage;
import io.gossip.spi.Arguments;
import java.time.Duration;

/**
 * The Lifeguard experiment (Dadgar, Phillips, Currey, 2018, section V): all slow nodes at once cease to send and to handle messages for a
 * while; then they do what waited, work for a quarter of a second, and cease again. Their timers go on, as they do in the
 * implementation that the paper measured.
 *
 * @param anomaly for how long at a time
 */
public record SlowMembers(Duration anomaly) implements Scenario {
    private static final Duration WELL = Duration.ofMillis(256);
    private static final Duration MAX = Duration.ofDays(1);

    /** @throws io.gossip.InvalidValueException when the anomaly is null, below a millisecond or above a day */
    public SlowMembers {
        Arguments.inRange(anomaly, Duration.ofMillis(1), MAX, "anomaly");
    }

    @Override
    public String name() {
        return "slow";
    }

    @Override
    public String summary() {
        return "some nodes send and handle no message for " + anomaly.toMillis() / 1e3 + " s at a time";
    }

    @Override
    public Duration duration() {
        return Duration.ofMinutes(2);
    }

    @Override
    public int affected(final int nodes) {
        return Share.of(nodes, 3);
    }

    @Override
    public void play(final Stage stage) {
        while (!stage.isOver()) {
            stage.affected().forEach(id -> {
                stage.impair(id);
                stage.cluster().block(id);
            });
            stage.run(anomaly);
            stage.affected().forEach(id -> {
                stage.cluster().unblock(id);
                stage.relieve(id);
            });
            stage.run(WELL);
        }
    }
}

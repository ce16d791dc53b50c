package io.gossip.sim.scenario;

import io.gossip.sim.experiment.Stage;
import java.time.Duration;
import java.util.List;

/** One node after another writes a key; the next when all have it and it is not told on any more. */
final class SingleWrites implements Writing {
    /** Until all sends of a write are spent. */
    private static final int PAUSE_TICKS = 15;
    /** Each write comes at another moment between two ticks. */
    private static final int PHASES = 7;

    @Override
    public String name() {
        return "write";
    }

    @Override
    public String summary() {
        return "one node after another writes a key, 15 ticks after all have the last one";
    }

    @Override
    public Duration duration() {
        return Duration.ofMinutes(1);
    }

    @Override
    public void play(final Stage stage) {
        final Duration tick = stage.settings().intervals().tick();
        final List<String> writers = stage.affected();
        for (int i = 0; !stage.isOver(); i++) {
            final List<String> writer = List.of(writers.get(i % writers.size()));
            stage.publish(writer, 1);
            stage.awaitSpread(writer);
            stage.run(tick.multipliedBy(PAUSE_TICKS)
                    .plus(tick.multipliedBy(i % PHASES).dividedBy(PHASES)));
        }
    }
}

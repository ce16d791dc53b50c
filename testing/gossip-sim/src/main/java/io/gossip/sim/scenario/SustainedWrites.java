package io.gossip.sim.scenario;

import io.gossip.sim.experiment.Stage;
import io.gossip.spi.Arguments;
import java.time.Duration;

/**
 * Makes the nodes write in turn at a constant rate, without waiting for earlier writes to spread.
 *
 * @param rate writes per second in the whole cluster, 1 to 100,000
 * @param valueLength the length of each value in bytes, 32 to 60,000
 */
public record SustainedWrites(int rate, int valueLength) implements Writing {
    private static final int MAX_RATE = 100_000;
    private static final int MIN_LENGTH = 32;
    private static final int MAX_LENGTH = 60_000;

    /**
     * Validates the components.
     *
     * @throws io.gossip.InvalidValueException if a value is out of range
     */
    public SustainedWrites {
        Arguments.inRange(rate, 1, MAX_RATE, "rate");
        Arguments.inRange(valueLength, MIN_LENGTH, MAX_LENGTH, "valueLength");
    }

    @Override
    public String name() {
        return "sustained";
    }

    @Override
    public String summary() {
        return "the nodes write in turn, " + rate + " values of " + valueLength + " B per second in total";
    }

    @Override
    public Duration duration() {
        return Duration.ofSeconds(10);
    }

    @Override
    public void play(final Stage stage) {
        stage.publishInTurn(stage.affected(), Duration.ofSeconds(1).dividedBy(rate), valueLength);
    }
}

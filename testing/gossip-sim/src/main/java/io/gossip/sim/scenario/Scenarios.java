package io.gossip.sim.scenario;

import io.gossip.InvalidValueException;
import io.gossip.sim.experiment.Scenario;
import io.gossip.spi.Arguments;
import java.time.Duration;
import java.util.List;

/** The scenarios by name. */
public final class Scenarios {
    /** Long enough to be taken for dead. */
    private static final Duration ANOMALY = Duration.ofMillis(16_384);

    private static final List<Scenario> ALL = List.of(
            new SingleWrites(),
            new SustainedWrites(100, 64),
            new WriteBurst(),
            new Crash(),
            new Freeze(),
            new Churn(),
            new MassRestart(),
            new SlowMembers(ANOMALY),
            new BadLinks(LinkFault.DEAF),
            new BadLinks(LinkFault.MUTE),
            new BadLinks(LinkFault.FLIP_FLOP),
            new BadLinks(LinkFault.LOSSY),
            new Partition(),
            new Jam(),
            new Quiet());

    private Scenarios() {}

    /** {@return all there are, as they are usually meant} */
    public static List<Scenario> all() {
        return ALL;
    }

    /**
     * {@return it}
     *
     * @param name of a scenario
     * @throws InvalidValueException when there is none of that name
     */
    public static Scenario named(final String name) {
        Arguments.notNull(name, "scenario");
        return ALL.stream()
                .filter(scenario -> scenario.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new InvalidValueException("no such scenario, scenario='" + name + "' present="
                        + ALL.stream().map(Scenario::name).toList()));
    }
}

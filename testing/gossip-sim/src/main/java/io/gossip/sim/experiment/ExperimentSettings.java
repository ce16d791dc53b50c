package io.gossip.sim.experiment;

import io.gossip.GossipIntervals;
import io.gossip.core.node.Lifeguard;
import io.gossip.sim.network.LinkModel;
import io.gossip.spi.Arguments;
import java.time.Duration;

/**
 * What an experiment runs. Immutable.
 *
 * @param scenario what happens
 * @param nodes size of the cluster, 2 to 50,000
 * @param affected how many nodes it happens to, 0 to all
 * @param duration for how long, up to 10 days
 * @param link all links from the moment on at which all nodes know each other; until then they lose nothing
 * @param intervals rhythm of the protocol
 * @param immediateSends whether a fresh write leaves at once, and not with the next tick
 * @param lifeguard parts of the failure detector
 */
public record ExperimentSettings(
        Scenario scenario,
        int nodes,
        int affected,
        Duration duration,
        LinkModel link,
        GossipIntervals intervals,
        boolean immediateSends,
        Lifeguard lifeguard) {
    private static final int MAX_NODES = 50_000;
    private static final Duration MIN_DURATION = Duration.ofMillis(1);
    private static final Duration MAX_DURATION = Duration.ofDays(10);

    /** @throws io.gossip.InvalidValueException when a component is null or out of range */
    public ExperimentSettings {
        Arguments.notNull(scenario, "scenario");
        Arguments.inRange(nodes, 2, MAX_NODES, "nodes");
        Arguments.inRange(affected, 0, nodes, "affected");
        Arguments.inRange(duration, MIN_DURATION, MAX_DURATION, "duration");
        Arguments.notNull(link, "link");
        Arguments.notNull(intervals, "intervals");
        Arguments.notNull(lifeguard, "lifeguard");
    }

    /** {@return a scenario as it is meant, in one data centre without loss} */
    public static ExperimentSettings of(final Scenario scenario, final int nodes) {
        Arguments.notNull(scenario, "scenario");
        Arguments.inRange(nodes, 2, MAX_NODES, "nodes");
        return new ExperimentSettings(
                scenario,
                nodes,
                scenario.affected(nodes),
                scenario.duration(),
                LinkModel.lan(),
                GossipIntervals.lan(),
                true,
                Lifeguard.FULL);
    }

    /** {@return the same with another number of nodes that it happens to} */
    public ExperimentSettings withAffected(final int value) {
        return new ExperimentSettings(scenario, nodes, value, duration, link, intervals, immediateSends, lifeguard);
    }

    /** {@return the same for another time} */
    public ExperimentSettings withDuration(final Duration value) {
        return new ExperimentSettings(scenario, nodes, affected, value, link, intervals, immediateSends, lifeguard);
    }

    /** {@return the same over other links} */
    public ExperimentSettings withLink(final LinkModel value) {
        return new ExperimentSettings(scenario, nodes, affected, duration, value, intervals, immediateSends, lifeguard);
    }

    /** {@return the same in another rhythm} */
    public ExperimentSettings withIntervals(final GossipIntervals value) {
        return new ExperimentSettings(scenario, nodes, affected, duration, link, value, immediateSends, lifeguard);
    }

    /** {@return the same with or without immediate sends} */
    public ExperimentSettings withImmediateSends(final boolean value) {
        return new ExperimentSettings(scenario, nodes, affected, duration, link, intervals, value, lifeguard);
    }

    /** {@return the same with another failure detector} */
    public ExperimentSettings withLifeguard(final Lifeguard value) {
        return new ExperimentSettings(scenario, nodes, affected, duration, link, intervals, immediateSends, value);
    }

    boolean isOfSameClusterAs(final ExperimentSettings other) {
        return nodes == other.nodes
                && immediateSends == other.immediateSends
                && intervals.equals(other.intervals)
                && lifeguard.equals(other.lifeguard);
    }
}

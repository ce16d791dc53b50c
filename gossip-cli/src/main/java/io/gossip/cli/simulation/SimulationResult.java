package io.gossip.cli.simulation;

import io.gossip.core.monitoring.export.Json;
import java.util.List;

/**
 * What came of a simulation.
 *
 * @param settings what was run
 * @param points in their order
 */
public record SimulationResult(SimulationSettings settings, List<PointResult> points) {
    /** Copies the list. */
    public SimulationResult {
        points = List.copyOf(points);
    }

    /** @return whether all nodes agreed in the end, in every run */
    public boolean isConverged() {
        return points.stream().allMatch(PointResult::isConverged);
    }

    /** @return all of it for programs */
    public Json json() {
        return JsonReport.of(settings, points);
    }

    /**
     * @param columns how wide it may be
     * @return a table that compares the points, for people; nothing when there is nothing to compare
     */
    public String summary(final int columns) {
        return points.size() > 1 ? Summary.fitting(points, columns) : "";
    }

    /** @return all of it as one page that needs nothing else */
    public String html() {
        return HtmlReport.of(settings, points);
    }
}

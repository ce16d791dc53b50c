package io.gossip.cli.simulation;

import io.gossip.cli.report.DurationText;
import io.gossip.cli.report.Numbers;
import io.gossip.cli.report.Table;
import io.gossip.sim.experiment.ExperimentSettings;
import io.gossip.sim.experiment.Scenario;
import io.gossip.sim.experiment.Verdicts;
import java.util.List;
import java.util.stream.Collectors;

/** Results for people, as lines of text. */
final class TextReport {
    private TextReport() {}

    /** @return all that is known of one point, in lines of at most so many columns */
    static String of(final SimulationSettings settings, final PointResult result, final int columns) {
        final Scenario scenario = result.point.scenario();
        return Table.wrapped(scenario.name() + ": " + scenario.summary(), columns)
                + Table.wrapped(conditions(settings, result.point), columns)
                + "\n" + Distributions.of(result).table().fitting(columns)
                + "\n" + Table.wrapped(verdict(result), columns)
                + (settings.points().size() > 1 ? "\n" : "");
    }

    /** @return under which conditions it ran, in words */
    static String conditions(final SimulationSettings settings, final Point point) {
        final ExperimentSettings run = point.settings();
        final boolean isPart = run.affected() > 0 && run.affected() < run.nodes();
        return Numbers.whole(point.nodes()) + " nodes"
                + (point.layout().regions() == 1 ? "" : " in " + point.layout().regions() + " regions")
                + (isPart ? ", affected " + Numbers.whole(run.affected()) : "") + ", " + point.conditions()
                + ", preset " + point.preset() + ", "
                + DurationText.of(run.duration().toNanos()) + ", "
                + settings.seedWords();
    }

    /** @return what cannot be said by a distribution, in words */
    static String verdict(final PointResult result) {
        return "False positives: " + Numbers.whole(result.sum(Verdicts::falsePositives)) + ", at healthy nodes "
                + Numbers.whole(result.sum(Verdicts::falsePositivesAtHealthy)) + ". " + convergence(result);
    }

    private static String convergence(final PointResult result) {
        if (result.isConverged()) {
            return "All live nodes agreed in the end.";
        }
        final List<String> seeds = result.runs.stream()
                .filter(run -> !run.isConverged())
                .map(run -> String.valueOf(run.seed()))
                .toList();
        return "NOT ALL LIVE NODES AGREED in the end, seeds " + seeds.stream().collect(Collectors.joining(", ")) + ".";
    }
}

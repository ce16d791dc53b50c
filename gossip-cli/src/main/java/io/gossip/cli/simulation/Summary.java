package io.gossip.cli.simulation;

import io.gossip.cli.report.Numbers;
import io.gossip.sim.experiment.Verdicts;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** A row for each point, to compare them. Columns that no point has a value for are left out. */
final class Summary {
    private static final double MEDIAN = 50;
    private static final double NEARLY_ALL = 99;

    private record Column(String title, Function<PointResult, Optional<String>> cell) {}

    private static final List<Column> COLUMNS = List.of(
            new Column("scenario", result -> Optional.of(result.point.title())),
            new Column("nodes", result -> Optional.of(Numbers.whole(result.point.nodes()))),
            new Column("preset", result -> Optional.of(result.point.preset().toString())),
            new Column("loss", result -> Optional.of(Numbers.percent(result.point.loss()))),
            new Column("sends", result -> Optional.of(result.point.immediateSends() ? "at once" : "by tick")),
            of(Measure.CONVERGENCE_MS, "ms to all", Distribution::mean),
            of(Measure.CONVERGENCE_MS, "longest", Distribution::max),
            of(Measure.BYTES_TO_CONVERGENCE, "B/node to all", Distribution::mean),
            of(Measure.COPIES, "copies", Distribution::mean),
            of(Measure.FIRST_DETECTION, "first detected, s", values -> values.at(MEDIAN)),
            of(Measure.DETECTION, "detected, s", values -> values.at(MEDIAN)),
            of(Measure.DETECTION, "99 %, s", values -> values.at(NEARLY_ALL)),
            new Column("false positives", result -> Optional.of(Numbers.whole(result.sum(Verdicts::falsePositives)))),
            new Column(
                    "at healthy", result -> Optional.of(Numbers.whole(result.sum(Verdicts::falsePositivesAtHealthy)))),
            of(Measure.BYTES_PER_SECOND, "B/s per node", Distribution::mean),
            new Column("converged", result -> Optional.of(result.isConverged() ? "yes" : "NO")));

    /** Those that go first where there is little room. */
    private static final List<String> LESS_IMPORTANT = List.of(
            "preset",
            "sends",
            "copies",
            "at healthy",
            "first detected, s",
            "99 %, s",
            "B/node to all",
            "converged",
            "longest",
            "B/s per node",
            "loss");

    private Summary() {}

    private static Column of(
            final Measure measure, final String title, final ToDoubleFunction<Distribution> statistic) {
        return new Column(
                title,
                result -> Optional.ofNullable(result.measures.get(measure))
                        .map(values -> Numbers.of(statistic.applyAsDouble(values))));
    }

    static Sheet of(final List<PointResult> results) {
        return of(results, columnsOf(results));
    }

    /** {@return the table without what is the same everywhere, and then without what matters less, until it fits} */
    static String fitting(final List<PointResult> results, final int columns) {
        final List<Column> shown = new ArrayList<>(columnsOf(results));
        final List<Column> dropped = new ArrayList<>(shown.stream()
                .filter(column -> results.stream().map(column.cell()).distinct().count() == 1)
                .toList());
        LESS_IMPORTANT.forEach(title -> shown.stream()
                .filter(column -> column.title().equals(title) && !dropped.contains(column))
                .forEach(dropped::add));
        final Iterator<Column> next = dropped.iterator();
        while (next.hasNext() && of(results, shown).table().width() > columns) {
            shown.remove(next.next());
        }
        return of(results, shown).table().fitting(columns)
                + (shown.size() < columnsOf(results).size()
                        ? "The other columns: --json, --html, or in a pipe.\n"
                        : "");
    }

    private static List<Column> columnsOf(final List<PointResult> results) {
        return COLUMNS.stream()
                .filter(column -> results.stream()
                        .anyMatch(result -> column.cell().apply(result).isPresent()))
                .toList();
    }

    private static Sheet of(final List<PointResult> results, final List<Column> shown) {
        final List<List<String>> rows = new ArrayList<>();
        for (final PointResult result : results) {
            rows.add(shown.stream()
                    .map(column -> column.cell().apply(result).orElse("-"))
                    .toList());
        }
        return new Sheet(shown.stream().map(Column::title).toList(), rows);
    }
}

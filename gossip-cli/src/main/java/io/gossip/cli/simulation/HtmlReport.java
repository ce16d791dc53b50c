package io.gossip.cli.simulation;

import static io.gossip.cli.chart.Markup.element;
import static io.gossip.cli.chart.Markup.text;

import io.gossip.cli.chart.Dot;
import io.gossip.cli.chart.Line;
import io.gossip.cli.chart.LineChart;
import io.gossip.cli.chart.Markup;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Results as one page: numbers, plots, and the command that repeats it. It loads nothing and runs no script. */
final class HtmlReport {
    private static final String STYLE = "report.css";

    private HtmlReport() {}

    static String of(final SimulationSettings settings, final List<PointResult> results) {
        final String title = "gossip sim: "
                + String.join(
                        ", ",
                        results.stream()
                                .map(result -> result.point.scenario().name())
                                .distinct()
                                .toList());
        final StringBuilder out = new StringBuilder(
                        "<!DOCTYPE html>\n<html lang=\"en\"><head><meta charset=\"utf-8\"/>")
                .append("<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\"/>")
                .append("<meta name=\"color-scheme\" content=\"light dark\"/>")
                .append(element("title", text(title)))
                .append(element("style", style()))
                .append("</head><body><main>\n")
                .append(element("h1", text(title)))
                .append(
                        element(
                                "p",
                                "The production protocol code, run in virtual time. This command reproduces the results on any machine:"))
                .append(element("pre", text(settings.command())));
        if (results.size() > 1) {
            final Sheet summary = Summary.of(results);
            out.append(Markup.table("All runs", summary.heading(), summary.rows()));
        }
        clusters(results).forEach((cluster, points) -> out.append(section(settings, cluster, points)));
        return out.append("</main></body></html>\n").toString();
    }

    /** What differs in loss and sends only is drawn into the same plots. */
    private static Map<String, List<PointResult>> clusters(final List<PointResult> results) {
        final Map<String, List<PointResult>> clusters = new LinkedHashMap<>();
        results.forEach(result -> clusters.computeIfAbsent(result.point.cluster(), name -> new ArrayList<>())
                .add(result));
        return clusters;
    }

    private static String section(
            final SimulationSettings settings, final String cluster, final List<PointResult> points) {
        final StringBuilder out = new StringBuilder("<section>")
                .append(element("h2", text(cluster)))
                .append(element(
                        "p", text("Scenario: " + points.get(0).point.scenario().summary() + ".")))
                .append("<div class=\"plots\">")
                .append(plot(
                        points,
                        Measure.ARRIVAL_MS,
                        "How writes spread",
                        "ms since they were made",
                        "nodes that know them, %"))
                .append(plot(
                        points,
                        Measure.DETECTION,
                        "How soon healthy nodes detect a fault",
                        "s since the fault",
                        "detected by then, % of all that did"))
                .append(sent(points))
                .append("</div>\n");
        out.append("<div class=\"plots\">");
        for (final PointResult result : points) {
            final Sheet sheet = Distributions.of(result);
            out.append("<div>")
                    .append(Markup.table(TextReport.conditions(settings, result.point), sheet.heading(), sheet.rows()))
                    .append(element("p", text(TextReport.verdict(result))))
                    .append("</div>");
        }
        return out.append("</div></section>\n").toString();
    }

    /** @return the distribution of a measure, at those points that have values of it */
    private static String plot(
            final List<PointResult> points,
            final Measure measure,
            final String title,
            final String xTitle,
            final String yTitle) {
        final List<PointResult> measured = points.stream()
                .filter(result -> result.measures.containsKey(measure))
                .toList();
        final List<Line> lines =
                lines(measured, result -> result.measures.get(measure).cumulative(), true);
        return lines.isEmpty() ? "" : new LineChart(title, xTitle, yTitle, lines).figure();
    }

    /** Of several lines with peaks nobody could follow one, so these are drawn as sums. */
    private static String sent(final List<PointResult> points) {
        final boolean isSum = points.size() > 1;
        return new LineChart(
                        isSum ? "Total traffic sent per node" : "Send rate per node",
                        "s since the beginning",
                        isSum ? "kB, mean of all nodes" : "B per second, mean of all nodes",
                        lines(points, isSum ? PointResult::kilobytesUpTo : PointResult::bytesPerSecondAt, false))
                .figure();
    }

    /** The colour tells the loss, dashes that nothing is sent at once. */
    private static List<Line> lines(
            final List<PointResult> points, final Function<PointResult, List<Dot>> dots, final boolean isStepped) {
        final List<Double> losses =
                points.stream().map(result -> result.point.loss()).distinct().toList();
        return points.stream()
                .map(result -> new Line(
                        result.point.conditions(),
                        dots.apply(result),
                        isStepped,
                        losses.indexOf(result.point.loss()),
                        !result.point.immediateSends()))
                .toList();
    }

    private static String style() {
        try (InputStream style = HtmlReport.class.getResourceAsStream(STYLE)) {
            return new String(style.readAllBytes(), StandardCharsets.UTF_8);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

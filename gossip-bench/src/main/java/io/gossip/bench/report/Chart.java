package io.gossip.bench.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Draws each benchmark and its baselines as a bar chart in text. A shorter bar is faster. */
final class Chart {
    private static final int LONGEST = 30;

    private Chart() {}

    private record Bar(String name, double times, String figure) {}

    /** {@return the lines of a chart for each row that has a baseline} */
    static List<String> of(final List<Row> rows) {
        final List<String> lines = new ArrayList<>();
        for (final Row row : rows) {
            if (!row.ratios().isEmpty()) {
                lines.add(row.name() + (row.parameters().isEmpty() ? "" : ", " + Markdown.joined(row.parameters())));
                addBars(bars(row), lines);
            }
        }
        return lines;
    }

    private static List<Bar> bars(final Row row) {
        final List<Bar> bars = new ArrayList<>();
        bars.add(new Bar(row.operation(), 1, Markdown.number(row.score()) + " " + row.unit()));
        for (final Row.Ratio ratio : row.ratios()) {
            final String figure = row.operation() + " takes " + Markdown.number(ratio.times()) + " times as long";
            bars.add(new Bar(ratio.baseline().replace("`", ""), 1 / ratio.times(), figure));
        }
        return bars;
    }

    private static void addBars(final List<Bar> bars, final List<String> lines) {
        final int width =
                bars.stream().mapToInt(bar -> bar.name().length()).max().orElse(0);
        final double longest = bars.stream().mapToDouble(Bar::times).max().orElse(1);
        for (final Bar bar : bars) {
            final String signs = "#".repeat((int) Math.max(1, Math.round(LONGEST * bar.times() / longest)));
            lines.add(String.format(
                    Locale.ROOT, "  %-" + width + "s %-" + LONGEST + "s %s", bar.name(), signs, bar.figure()));
        }
    }
}

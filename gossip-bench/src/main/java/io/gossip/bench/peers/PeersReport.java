package io.gossip.bench.peers;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Formats the results as Markdown tables with a column for each library. */
final class PeersReport {
    private final Map<Library, ClusterRun.Result> results = new EnumMap<>(Library.class);

    void add(final Library library, final ClusterRun.Result result) {
        results.put(library, result);
    }

    List<String> toMarkdown() {
        final List<String> lines = new ArrayList<>();
        if (!results.isEmpty()) {
            addTable(lines, "Median", samples -> samples.percentile(50));
            addTable(lines, "99th percentile", samples -> samples.percentile(99));
            addTable(lines, "Samples", Samples::count);
            lines.add(row("Version", library -> results.get(library).version()));
        }
        return lines;
    }

    private void addTable(final List<String> lines, final String title, final Function<Samples, String> statistic) {
        lines.addAll(List.of("", row(title, Library::title), "|---" + "|---:".repeat(results.size()) + "|"));
        for (final Metric metric : Metric.values()) {
            if (results.values().stream().allMatch(result -> result.samples().containsKey(metric))) {
                lines.add(row(
                        metric.title(),
                        library ->
                                statistic.apply(results.get(library).samples().get(metric))));
            }
        }
    }

    private String row(final String title, final Function<Library, String> cell) {
        return results.keySet().stream().map(cell).collect(Collectors.joining(" | ", "| " + title + " | ", " |"));
    }
}

package io.gossip.bench.peers;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Formats the results as Markdown tables with a column for each library. */
final class PeersReport {
    private final Map<Library, Map<Metric, Samples>> results = new EnumMap<>(Library.class);
    private final Map<Library, String> versions = new EnumMap<>(Library.class);

    /** Adds the samples of one cluster to the library's column. */
    void add(final Library library, final String version, final Map<Metric, Samples> samples) {
        results.computeIfAbsent(library, key -> new EnumMap<>(Metric.class)).putAll(samples);
        versions.put(library, version);
    }

    List<String> toMarkdown() {
        final List<String> lines = new ArrayList<>();
        if (!results.isEmpty()) {
            addTable(lines, "Median", samples -> samples.percentile(50));
            addTable(lines, "99th percentile", samples -> samples.percentile(99));
            addTable(lines, "Samples", Samples::count);
            lines.add(row("Version", versions::get));
        }
        return lines;
    }

    private void addTable(final List<String> lines, final String title, final Function<Samples, String> statistic) {
        lines.addAll(List.of("", row(title, Library::title), "|---" + "|---:".repeat(results.size()) + "|"));
        for (final Metric metric : Metric.values()) {
            if (results.values().stream().anyMatch(result -> result.containsKey(metric))) {
                lines.add(row(
                        metric.title(),
                        library -> Optional.ofNullable(results.get(library).get(metric))
                                .map(statistic)
                                .orElse("failed")));
            }
        }
    }

    private String row(final String title, final Function<Library, String> cell) {
        return results.keySet().stream().map(cell).collect(Collectors.joining(" | ", "| " + title + " | ", " |"));
    }
}

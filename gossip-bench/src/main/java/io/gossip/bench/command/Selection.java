package io.gossip.bench.command;

import io.gossip.bench.report.Baseline;
import io.gossip.bench.report.Rows;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.openjdk.jmh.runner.BenchmarkList;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.format.OutputFormat;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.VerboseMode;

/** Resolves the user's regular expressions to benchmarks and their baselines. */
final class Selection {
    private Selection() {}

    /**
     * Returns JMH's names of the matching benchmarks. An expression may match any part of that name or of the name in the report,
     * such as {@code Merge.allNewer}.
     */
    static Set<String> matching(final List<Pattern> asked) {
        return all().stream()
                .filter(entry -> matches(entry, asked))
                .map(BenchmarkListEntry::getUsername)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** {@return an expression for JMH that matches the same benchmarks as {@link #matching}, and their baselines} */
    static String withBaselines(final List<Pattern> asked) {
        final Set<String> chosen = new TreeSet<>();
        final List<BenchmarkListEntry> all = all();
        for (final BenchmarkListEntry entry : all) {
            if (matches(entry, asked)) {
                chosen.add(entry.getUsername());
                baselines(entry, all).forEach(baseline -> chosen.add(baseline.getUsername()));
            }
        }
        return exactly(chosen);
    }

    /** {@return an expression for JMH that matches exactly these names; empty if there are none} */
    static String exactly(final Set<String> names) {
        return names.stream().map(name -> "^" + Pattern.quote(name) + "$").collect(Collectors.joining("|"));
    }

    /** {@return the names of the parameters of all benchmarks} */
    static Set<String> parameters() {
        return all().stream()
                .flatMap(entry -> entry.getParams().orElse(Map.of()).keySet().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** {@return the short names of all benchmark classes, for error messages} */
    static Collection<String> subjects() {
        return all().stream()
                .map(entry -> Rows.subject(entry.getUserClassQName()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<BenchmarkListEntry> all() {
        final OutputFormat silent = OutputFormatFactory.createFormatInstance(System.out, VerboseMode.SILENT);
        return List.copyOf(BenchmarkList.defaultList().getAll(silent, List.of()));
    }

    private static boolean matches(final BenchmarkListEntry entry, final List<Pattern> asked) {
        return names(entry).stream()
                .anyMatch(name ->
                        asked.stream().anyMatch(regex -> regex.matcher(name).find()));
    }

    private static List<String> names(final BenchmarkListEntry entry) {
        final List<String> names = new ArrayList<>(List.of(entry.getUsername()));
        operations(entry).forEach(operation -> names.add(Rows.subject(entry.getUserClassQName()) + "." + operation));
        return names;
    }

    private static Collection<String> operations(final BenchmarkListEntry entry) {
        // Each method of a group has its own row.
        return entry.getThreadGroupLabels()
                .orElse(List.of(
                        entry.getUsername().substring(entry.getUserClassQName().length() + 1)));
    }

    private static List<BenchmarkListEntry> baselines(
            final BenchmarkListEntry entry, final List<BenchmarkListEntry> all) {
        final List<String> compared = operations(entry).stream()
                .filter(operation -> Rows.baselineOrNull(entry.getUserClassQName(), operation) == null)
                .toList();
        return all.stream()
                .filter(other -> other.getUserClassQName().equals(entry.getUserClassQName()))
                .filter(other -> operations(other).stream().anyMatch(operation -> {
                    final Baseline baseline = Rows.baselineOrNull(other.getUserClassQName(), operation);
                    return baseline != null && compared.stream().anyMatch(one -> Rows.isFor(baseline, one));
                }))
                .toList();
    }
}

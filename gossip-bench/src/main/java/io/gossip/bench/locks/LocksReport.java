package io.gossip.bench.locks;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;

/** Collects the rounds of all loads, and formats them as a table. */
final class LocksReport {
    private final Map<Row, List<LockLoad.Result>> rows = new LinkedHashMap<>();

    private record Row(Durability durability, int clients, LockLibrary library) {}

    void add(final Durability durability, final int clients, final LockLibrary library, final LockLoad.Result result) {
        rows.computeIfAbsent(new Row(durability, clients, library), any -> new ArrayList<>())
                .add(result);
    }

    List<String> toMarkdown() {
        final List<String> lines = new ArrayList<>(List.of(
                "",
                "| Mode | Clients | Library | Locks per second, median | Range of the rounds | Relative to Curator |"
                        + " Smallest share in % | JIT in % of the time |",
                "|---|---:|---|---:|---:|---:|---:|---:|"));
        rows.forEach((row, rounds) -> lines.add(format(row, rounds)));
        return lines;
    }

    private String format(final Row row, final List<LockLoad.Result> rounds) {
        final double[] rates = sortedRates(rounds);
        final List<LockLoad.Result> baseline = rows.get(new Row(row.durability, row.clients, LockLibrary.CURATOR));
        final OptionalDouble ratio = baseline == null || row.library == LockLibrary.CURATOR
                ? OptionalDouble.empty()
                : OptionalDouble.of(median(rates) / median(sortedRates(baseline)));
        final double share = rounds.stream()
                .mapToDouble(round -> 100.0 * round.fewestLocks() * row.clients / round.locks())
                .min()
                .orElseThrow();
        final double compiling = 100e6
                * rounds.stream().mapToLong(LockLoad.Result::compilationMs).sum()
                / rounds.stream().mapToLong(LockLoad.Result::elapsedNs).sum();
        return String.format(
                Locale.ROOT,
                "| %s | %d | %s | %,.0f | %,.0f to %,.0f | %s | %.0f | %.0f |",
                row.durability,
                row.clients,
                row.library.title(),
                median(rates),
                rates[0],
                rates[rates.length - 1],
                ratio.isPresent() ? String.format(Locale.ROOT, "%.2f", ratio.getAsDouble()) : "",
                share,
                compiling);
    }

    private static double[] sortedRates(final List<LockLoad.Result> rounds) {
        return rounds.stream().mapToDouble(LockLoad.Result::perSecond).sorted().toArray();
    }

    private static double median(final double[] sorted) {
        return (sorted[sorted.length / 2] + sorted[(sorted.length - 1) / 2]) / 2;
    }
}

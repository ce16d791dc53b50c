package io.gossip.bench.messages;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Collects the rounds of all loads, and formats them as a table. */
final class MessagesReport {
    private final Map<MessageLoad, Map<MessageLibrary, List<MessageLoad.Result>>> loads = new LinkedHashMap<>();

    void add(final MessageLoad load, final MessageLibrary library, final MessageLoad.Result result) {
        loads.computeIfAbsent(load, any -> new EnumMap<>(MessageLibrary.class))
                .computeIfAbsent(library, any -> new ArrayList<>())
                .add(result);
    }

    List<String> toMarkdown() {
        final List<String> lines = new ArrayList<>(List.of(
                "",
                "| Load | Library | Per second, median | Range of the rounds | Relative to JGroups | Lost or failed |",
                "|---|---|---:|---:|---:|---:|"));
        loads.forEach((load, libraries) -> libraries.forEach((library, rounds) -> {
            final double[] rates = sortedRates(rounds);
            final List<MessageLoad.Result> baseline = libraries.get(MessageLibrary.JGROUPS);
            final String ratio = baseline == null || library == MessageLibrary.JGROUPS
                    ? ""
                    : String.format(Locale.ROOT, "%.2f", median(rates) / median(sortedRates(baseline)));
            lines.add(String.format(
                    Locale.ROOT,
                    "| %s | %s | %,.0f | %,.0f to %,.0f | %s | %,d |",
                    load.title(),
                    library.title(),
                    median(rates),
                    rates[0],
                    rates[rates.length - 1],
                    ratio,
                    rounds.stream().mapToLong(MessageLoad.Result::failed).sum()));
        }));
        return lines;
    }

    private static double[] sortedRates(final List<MessageLoad.Result> rounds) {
        return rounds.stream()
                .mapToDouble(MessageLoad.Result::perSecond)
                .sorted()
                .toArray();
    }

    private static double median(final double[] sorted) {
        return (sorted[sorted.length / 2] + sorted[(sorted.length - 1) / 2]) / 2;
    }
}

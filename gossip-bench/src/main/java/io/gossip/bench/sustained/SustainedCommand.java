package io.gossip.bench.sustained;

import io.gossip.bench.peers.Comparison;
import io.gossip.bench.peers.PeerJars;
import io.gossip.bench.report.JitWarmUp;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures the stores in turn at each rate, so that a change in the machine's speed affects all of them, and writes a report. */
@Command(
        name = "sustained",
        description = "Measures running nodes that all write at a fixed rate: delivered updates, staleness, CPU and"
                + " bytes, over UDP and Aeron, for bare sockets and for Hazelcast's ReplicatedMap.",
        sortOptions = false,
        footer = {"", "Exit codes: 0 done, 1 a store failed or one named by --only cannot run, 2 wrong usage."})
public final class SustainedCommand implements Callable<Integer> {
    private static final long WARM_UP_STEP_MS = 500;

    /** A higher rate can saturate the machine, which would starve the JIT compiler. */
    private static final int WARM_UP_RATE = 3_000;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "STORE",
            description = "The stores to measure (default: ${COMPLETION-CANDIDATES}).")
    private Set<StoreKind> stores = EnumSet.allOf(StoreKind.class);

    @Option(names = "--nodes", paramLabel = "N", description = "The size of each cluster (default: ${DEFAULT-VALUE}).")
    private int nodes = 3;

    @Option(
            names = "--rates",
            split = ",",
            paramLabel = "N",
            defaultValue = "100,1000,10000,100000",
            description = "The writes per second of each node (default: ${DEFAULT-VALUE}).")
    private Set<Integer> rates;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "The length of each measurement (default: ${DEFAULT-VALUE}).")
    private int seconds = 5;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "How often each store runs at each rate (default: ${DEFAULT-VALUE}).")
    private int rounds = 3;

    @Option(
            names = "--warm-up",
            paramLabel = "SECONDS",
            description = "The longest warm-up of a store at each rate (default: ${DEFAULT-VALUE}).")
    private int warmUpSeconds = 30;

    @Option(
            names = "--threads",
            paramLabel = "N",
            description = "The writing threads of each Hazelcast member, whose put blocks (default: ${DEFAULT-VALUE}).")
    private int threads = 16;

    @Mixin
    private PeerJars jars;

    @Mixin
    private Comparison comparison;

    private final Map<StoreKind, StoreProcess> processes = new EnumMap<>(StoreKind.class);
    private final Map<StoreKind, SortedMap<Integer, Totals>> results = new EnumMap<>(StoreKind.class);

    /** Creates a command whose options the parser sets. */
    public SustainedCommand() {}

    @Override
    public Integer call() throws IOException {
        validate();
        comparison.begin(StoreProcess.FLAGS, nodes + " nodes, " + rounds + " x " + seconds + " s at each rate");
        try {
            stores.forEach(this::start);
            for (int round = 1; round <= rounds; round++) {
                for (final int rate : rates) {
                    for (final StoreKind kind : List.copyOf(processes.keySet())) {
                        progress(kind, "round " + round + " of " + rounds + ", " + rate + " writes per second");
                        measure(kind, rate);
                    }
                }
            }
        } finally {
            processes.values().forEach(StoreProcess::close);
        }
        return results.isEmpty() ? ExitCode.SOFTWARE : writeReport();
    }

    private void validate() {
        comparison.requireRange("--nodes", nodes, 2, 64);
        rates.forEach(rate -> comparison.requireRange("--rates", rate, 1, 10_000_000));
        comparison.requireRange("--seconds", seconds, 1, 600);
        comparison.requireRange("--rounds", rounds, 1, 100);
        comparison.requireRange("--warm-up", warmUpSeconds, 0, 600);
        comparison.requireRange("--threads", threads, 1, 256);
    }

    private void start(final StoreKind kind) {
        progress(kind, "starting " + nodes + " nodes and warming up");
        try {
            final StoreProcess process = new StoreProcess(
                    kind,
                    nodes,
                    kind == StoreKind.HAZELCAST ? threads : 1,
                    jars.folder(),
                    comparison.out().resolve("sustained-" + kind + ".log"));
            processes.put(kind, process);
            warmUp(process);
        } catch (final IOException e) {
            comparison.skip(kind.title(), e.getMessage());
        } catch (final UncheckedIOException e) {
            onFailure(kind, e);
        }
    }

    /** Waits for the compiler at each rate too, because code that was optimized for one load is compiled again under another. */
    private void warmUp(final StoreProcess process) {
        rates.forEach(rate -> process.run(rate, WARM_UP_STEP_MS, new Totals()));
        warmUp(process, WARM_UP_RATE);
        if (warmUpSeconds > 0) {
            rates.stream().sorted(Comparator.reverseOrder()).forEach(rate -> warmUp(process, rate));
        }
    }

    private void warmUp(final StoreProcess process, final int rate) {
        JitWarmUp.run(
                () -> process.run(rate, WARM_UP_STEP_MS, new Totals()),
                process::compilationMs,
                Duration.ofSeconds(warmUpSeconds));
    }

    private void measure(final StoreKind kind, final int rate) {
        final SortedMap<Integer, Totals> byRate = results.getOrDefault(kind, new TreeMap<>());
        final Totals totals = byRate.getOrDefault(rate, new Totals());
        try {
            processes.get(kind).run(rate, seconds * 1_000L, totals);
            byRate.put(rate, totals);
            results.put(kind, byRate);
        } catch (final UncheckedIOException e) {
            onFailure(kind, e);
        }
    }

    private void onFailure(final StoreKind kind, final UncheckedIOException cause) {
        processes.remove(kind).close();
        comparison.fail(cause.getMessage());
    }

    private int writeReport() throws IOException {
        final List<String> lines = new ArrayList<>();
        lines.add("");
        lines.add("| Store | Writes per second and node | " + String.join(" | ", Totals.HEADINGS) + " |");
        lines.add("|---" + "|---:".repeat(1 + Totals.HEADINGS.size()) + "|");
        results.forEach((kind, byRate) -> byRate.forEach((rate, totals) -> lines.add(row(kind, rate, totals))));
        lines.addAll(List.of("", "![Staleness by write rate](sustained.svg)"));
        Files.writeString(comparison.out().resolve("sustained.svg"), StalenessChart.draw(results));
        return comparison.finish(lines);
    }

    private String row(final StoreKind kind, final int rate, final Totals totals) {
        return "| " + kind.title() + " | " + Totals.whole(rate) + " | " + String.join(" | ", totals.cells(nodes))
                + " |";
    }

    private void progress(final StoreKind kind, final String text) {
        comparison.progress(kind.title() + ": " + text);
    }
}

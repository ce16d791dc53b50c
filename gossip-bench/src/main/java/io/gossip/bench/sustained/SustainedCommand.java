package io.gossip.bench.sustained;

import io.gossip.bench.peers.PeerJars;
import io.gossip.bench.report.JitWarmUp;
import io.gossip.bench.report.Machine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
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
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Measures the stores in turn at each rate, so that a change in the machine's speed affects all of them, and writes a report. */
@Command(
        name = "sustained",
        description = "Measures running nodes that all write at a fixed rate: delivered updates, staleness, CPU and"
                + " bytes, over both transports and for Hazelcast's ReplicatedMap.",
        sortOptions = false,
        footer = {"", "Exit codes: 0 done, 1 a store failed or one named by --only cannot run, 2 wrong usage."})
public final class SustainedCommand implements Callable<Integer> {
    private static final long WARM_UP_STEP_MS = 500;

    /** A higher rate can saturate the machine, which would starve the JIT compiler. */
    private static final int WARM_UP_RATE = 3_000;

    @Spec
    private CommandSpec spec;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Print this help.")
    boolean isHelp;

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

    @Option(
            names = "--jars",
            paramLabel = "DIRECTORY",
            description = "The folder with Hazelcast's jar (default: 'peers' beside benchmarks.jar).")
    private Path jars = PeerJars.defaultFolder();

    @Option(
            names = "--out",
            paramLabel = "DIRECTORY",
            defaultValue = "${sys:gossip.bench.out:-target/bench}",
            description = "Where sustained.md, sustained.svg and the logs go (default: ${DEFAULT-VALUE}).")
    private Path out;

    private final Map<StoreKind, StoreProcess> processes = new EnumMap<>(StoreKind.class);
    private final Map<StoreKind, SortedMap<Integer, Totals>> results = new EnumMap<>(StoreKind.class);
    private final List<String> notes = new ArrayList<>();
    private boolean hasFailed;

    /** Creates a command whose options the parser sets. */
    public SustainedCommand() {}

    @Override
    public Integer call() throws IOException {
        validate();
        final String date = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        final List<String> header = Machine.now(StoreProcess.FLAGS)
                .toMarkdown(date, nodes + " nodes, " + rounds + " x " + seconds + " s at each rate");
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
        if (!results.isEmpty()) {
            writeReport(header);
        }
        return hasFailed || results.isEmpty() ? ExitCode.SOFTWARE : ExitCode.OK;
    }

    private void validate() {
        checkRange("nodes", nodes, 2, 64);
        rates.forEach(rate -> checkRange("rates", rate, 1, 10_000_000));
        checkRange("seconds", seconds, 1, 600);
        checkRange("rounds", rounds, 1, 100);
        checkRange("warm-up", warmUpSeconds, 0, 600);
        checkRange("threads", threads, 1, 256);
        try {
            Files.createDirectories(out);
        } catch (final IOException e) {
            throw new ParameterException(
                    spec.commandLine(), "bench: cannot create the report's directory, out='" + out + "'", e);
        }
    }

    private void checkRange(final String name, final int value, final int min, final int max) {
        if (value < min || value > max) {
            throw new ParameterException(
                    spec.commandLine(), "bench: out of range, " + name + "=" + value + "; use " + min + " to " + max);
        }
    }

    private void start(final StoreKind kind) {
        progress(kind, "starting " + nodes + " nodes and warming up");
        try {
            final StoreProcess process = new StoreProcess(
                    kind,
                    nodes,
                    kind == StoreKind.HAZELCAST ? threads : 1,
                    jars,
                    out.resolve("sustained-" + kind + ".log"));
            processes.put(kind, process);
            warmUp(process);
        } catch (final IOException e) {
            hasFailed |= spec.commandLine().getParseResult().hasMatchedOption("--only");
            note(kind.title() + " is skipped: " + e.getMessage());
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
        hasFailed = true;
        processes.remove(kind).close();
        note(kind.title() + " failed: " + cause.getMessage());
    }

    private void writeReport(final List<String> header) throws IOException {
        final List<String> lines = new ArrayList<>(header);
        lines.add("");
        lines.add("| Store | Writes per second and node | " + String.join(" | ", Totals.HEADINGS) + " |");
        lines.add("|---" + "|---:".repeat(1 + Totals.HEADINGS.size()) + "|");
        results.forEach((kind, byRate) -> byRate.forEach((rate, totals) -> lines.add(row(kind, rate, totals))));
        lines.addAll(List.of("", "![Staleness by write rate](sustained.svg)"));
        notes.forEach(note -> lines.addAll(List.of("", note)));
        Files.writeString(out.resolve("sustained.svg"), StalenessChart.draw(results));
        final Path file = Files.write(out.resolve("sustained.md"), lines);
        spec.commandLine().getOut().println("\n" + String.join("\n", lines) + "\n\nWritten to " + file);
    }

    private String row(final StoreKind kind, final int rate, final Totals totals) {
        return "| " + kind.title() + " | " + Totals.whole(rate) + " | " + String.join(" | ", totals.cells(nodes))
                + " |";
    }

    private void progress(final StoreKind kind, final String text) {
        spec.commandLine().getOut().println(kind.title() + ": " + text);
    }

    private void note(final String text) {
        notes.add(text);
        spec.commandLine().getErr().println("bench: " + text);
    }
}

package io.gossip.bench.locks;

import io.gossip.bench.peers.Network;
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
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Measures the locks of each library in alternating rounds, and writes a report. */
@Command(
        name = "locks",
        description = "Compares the locks of this library with Apache Curator's on loopback: locks per second of one"
                + " client and of several that contend, with and without fsync.",
        sortOptions = false,
        footer = {"", "Exit codes: 0 done, 1 a library failed or one named by --only cannot run, 2 wrong usage."})
public final class LocksCommand implements Callable<Integer> {
    private static final int MAX_CONTENDERS = 100;
    private static final int MAX_ROUNDS = 1_000;
    private static final int MAX_SECONDS = 3_600;
    private static final long WARM_UP_STEP_MS = 500;
    /** The compiler can be idle for seconds before a method that runs once for each lock is hot enough to be optimized. */
    private static final long WARM_UP_LOCKS = 30_000;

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
            paramLabel = "LIBRARY",
            description = "The libraries to measure (default: ${COMPLETION-CANDIDATES}).")
    private Set<LockLibrary> libraries = EnumSet.allOf(LockLibrary.class);

    @Option(
            names = "--modes",
            split = ",",
            paramLabel = "MODE",
            description = "Whether the servers wait for their disks (default: ${COMPLETION-CANDIDATES}).")
    private Set<Durability> modes = EnumSet.allOf(Durability.class);

    @Option(
            names = "--contenders",
            paramLabel = "N",
            description = "The number of clients that contend for the lock (default: ${DEFAULT-VALUE}).")
    private int contenders = 8;

    @Option(names = "--rounds", paramLabel = "N", description = "Rounds of each load (default: ${DEFAULT-VALUE}).")
    private int rounds = 3;

    @Option(names = "--seconds", paramLabel = "N", description = "The length of a round (default: ${DEFAULT-VALUE}).")
    private int seconds = 5;

    @Option(
            names = "--warm-up",
            paramLabel = "SECONDS",
            description = "The longest warm-up of a library in each mode. It ends sooner if the JIT compiler has"
                    + " settled after 30,000 locks (default: ${DEFAULT-VALUE}).")
    private int warmUpSeconds = 90;

    @Option(
            names = "--jars",
            paramLabel = "DIRECTORY",
            description = "The jars of Curator and ZooKeeper (default: the folder 'peers' beside benchmarks.jar).")
    private Path jars = PeerJars.defaultFolder();

    @Option(
            names = "--out",
            paramLabel = "DIRECTORY",
            defaultValue = "${sys:gossip.bench.out:-target/bench}",
            description = "Where locks.md and the logs go. The servers write to this disk too (default:"
                    + " ${DEFAULT-VALUE}).")
    private Path out;

    private final LocksReport report = new LocksReport();
    /** Notes on skipped or failed measurements, for the report. */
    private final List<String> notes = new ArrayList<>();

    /** Creates a command whose options the parser sets. */
    public LocksCommand() {}

    @Override
    public Integer call() throws IOException {
        validate();
        final List<String> lines = new ArrayList<>(Machine.now(LockProcess.FLAGS)
                .toMarkdown(
                        Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(),
                        rounds + " rounds of " + seconds + " s"));
        boolean isComplete;
        try (Network network = Network.open()) {
            final Map<LockLibrary, List<String>> commands = prepare(network);
            if (commands.isEmpty()) {
                return ExitCode.SOFTWARE;
            }
            isComplete = commands.size() == libraries.size()
                    || !spec.commandLine().getParseResult().hasMatchedOption("--only");
            for (final Durability mode : modes) {
                isComplete &= tryMeasure(mode, commands);
            }
        }
        lines.addAll(report.toMarkdown());
        notes.forEach(note -> lines.addAll(List.of("", note)));
        final Path file = Files.write(out.resolve("locks.md"), lines);
        spec.commandLine().getOut().println("\n" + String.join("\n", lines) + "\n\nWritten to " + file);
        return isComplete ? ExitCode.OK : ExitCode.SOFTWARE;
    }

    private void validate() {
        requireRange("--contenders", contenders, 2, MAX_CONTENDERS);
        requireRange("--rounds", rounds, 1, MAX_ROUNDS);
        requireRange("--seconds", seconds, 1, MAX_SECONDS);
        requireRange("--warm-up", warmUpSeconds, 0, MAX_SECONDS);
        try {
            Files.createDirectories(out);
        } catch (final IOException e) {
            throw new ParameterException(
                    spec.commandLine(), "bench: cannot create the report's directory, out='" + out + "'", e);
        }
    }

    private void requireRange(final String option, final int value, final int min, final int max) {
        if (value < min || value > max) {
            throw new ParameterException(
                    spec.commandLine(), "bench: out of range, " + option + "=" + value + "; use " + min + " to " + max);
        }
    }

    /** Returns the Java command of each library that can run. */
    private Map<LockLibrary, List<String>> prepare(final Network network) {
        final Map<LockLibrary, List<String>> commands = new EnumMap<>(LockLibrary.class);
        for (final LockLibrary library : libraries) {
            try {
                final Optional<Path> peerJars = library == LockLibrary.GOSSIP ? Optional.empty() : Optional.of(jars);
                commands.put(library, network.enter(PeerJars.javaCommand(LockProcess.FLAGS, peerJars)));
            } catch (final IOException e) {
                note(library.title() + " is skipped: " + e.getMessage());
            }
        }
        return commands;
    }

    private boolean tryMeasure(final Durability mode, final Map<LockLibrary, List<String>> commands)
            throws IOException {
        final Map<LockLibrary, LockProcess> processes = new EnumMap<>(LockLibrary.class);
        try {
            for (final LockLibrary library : commands.keySet()) {
                processes.put(library, new LockProcess(library, mode, contenders, commands.get(library), out));
            }
            processes.forEach((library, process) -> {
                spec.commandLine().getOut().println(library.title() + ", " + mode + ": warming up");
                warmUp(process);
            });
            measure(mode, 1, processes);
            measure(mode, contenders, processes);
            return true;
        } catch (final UncheckedIOException e) {
            note(e.getMessage());
            return false;
        } finally {
            for (final LockProcess process : processes.values()) {
                process.close();
            }
        }
    }

    private void warmUp(final LockProcess process) {
        final long startNs = System.nanoTime();
        final Supplier<Duration> remaining =
                () -> Duration.ofSeconds(warmUpSeconds).minusNanos(System.nanoTime() - startNs);
        long locks = 0;
        while (locks < WARM_UP_LOCKS && !remaining.get().isNegative()) {
            locks += runBothLoads(process);
        }
        JitWarmUp.run(() -> runBothLoads(process), process::compilationMs, remaining.get());
    }

    private long runBothLoads(final LockProcess process) {
        return process.run(new LockLoad(0, 1, WARM_UP_STEP_MS)).locks()
                + process.run(new LockLoad(0, contenders, WARM_UP_STEP_MS)).locks();
    }

    /** The single client changes with each round, because Curator is faster on ZooKeeper's leader than on a follower. */
    private void measure(final Durability mode, final int clients, final Map<LockLibrary, LockProcess> processes) {
        final List<LockLibrary> order = new ArrayList<>(processes.keySet());
        for (int round = 0; round < rounds; round++) {
            final LockLoad load = new LockLoad(clients == 1 ? round % contenders : 0, clients, 1_000L * seconds);
            for (final LockLibrary library : order) {
                final LockLoad.Result result = processes.get(library).run(load);
                report.add(mode, clients, library, result);
                spec.commandLine()
                        .getOut()
                        .println(String.format(
                                Locale.ROOT,
                                "%s, %s, clients=%d round=%d: %,.0f locks per second",
                                library.title(),
                                mode,
                                clients,
                                round + 1,
                                result.perSecond()));
            }
            Collections.reverse(order);
        }
    }

    private void note(final String text) {
        notes.add(text);
        spec.commandLine().getErr().println("bench: " + text);
    }
}

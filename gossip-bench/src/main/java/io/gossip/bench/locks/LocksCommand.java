package io.gossip.bench.locks;

import io.gossip.bench.peers.Comparison;
import io.gossip.bench.peers.Network;
import io.gossip.bench.peers.PeerJars;
import io.gossip.bench.report.JitWarmUp;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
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
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures the locks of each library in alternating rounds, and writes a report. */
@Command(
        name = "locks",
        description =
                "Compares the locks of this library with Apache Curator's on loopback: locks per second of one"
                        + " client and of several that contend, with and without fsync. The servers write to the disk of --out.",
        sortOptions = false,
        footer = {"", "Exit codes: 0 done, 1 a library failed or one named by --only cannot run, 2 wrong usage."})
public final class LocksCommand implements Callable<Integer> {
    private static final int MAX_CONTENDERS = 100;
    private static final int MAX_ROUNDS = 1_000;
    private static final int MAX_SECONDS = 3_600;
    private static final long WARM_UP_STEP_MS = 500;
    /** The compiler can be idle for seconds before a method that runs once for each lock is hot enough to be optimized. */
    private static final long WARM_UP_LOCKS = 30_000;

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

    @Mixin
    private PeerJars jars;

    @Mixin
    private Comparison comparison;

    private final LocksReport report = new LocksReport();

    /** Creates a command whose options the parser sets. */
    public LocksCommand() {}

    @Override
    public Integer call() throws IOException {
        validate();
        comparison.begin(LockProcess.FLAGS, rounds + " rounds of " + seconds + " s");
        try (Network network = Network.open()) {
            final Map<LockLibrary, List<String>> commands = prepare(network);
            if (commands.isEmpty()) {
                return ExitCode.SOFTWARE;
            }
            for (final Durability mode : modes) {
                measure(mode, commands);
            }
        }
        return comparison.finish(report.toMarkdown());
    }

    private void validate() {
        comparison.requireRange("--contenders", contenders, 2, MAX_CONTENDERS);
        comparison.requireRange("--rounds", rounds, 1, MAX_ROUNDS);
        comparison.requireRange("--seconds", seconds, 1, MAX_SECONDS);
        comparison.requireRange("--warm-up", warmUpSeconds, 0, MAX_SECONDS);
    }

    /** Returns the Java command of each library that can run. */
    private Map<LockLibrary, List<String>> prepare(final Network network) {
        final Map<LockLibrary, List<String>> commands = new EnumMap<>(LockLibrary.class);
        for (final LockLibrary library : libraries) {
            try {
                final Optional<Path> peerJars =
                        library == LockLibrary.GOSSIP ? Optional.empty() : Optional.of(jars.folder());
                commands.put(library, network.enter(PeerJars.javaCommand(LockProcess.FLAGS, peerJars)));
            } catch (final IOException e) {
                comparison.skip(library.title(), e.getMessage());
            }
        }
        return commands;
    }

    private void measure(final Durability mode, final Map<LockLibrary, List<String>> commands) throws IOException {
        final Map<LockLibrary, LockProcess> processes = new EnumMap<>(LockLibrary.class);
        try {
            for (final LockLibrary library : commands.keySet()) {
                processes.put(
                        library, new LockProcess(library, mode, contenders, commands.get(library), comparison.out()));
            }
            processes.forEach((library, process) -> {
                comparison.progress(library.title() + ", " + mode + ": warming up");
                warmUp(process);
            });
            measure(mode, 1, processes);
            measure(mode, contenders, processes);
        } catch (final UncheckedIOException e) {
            comparison.fail(e.getMessage());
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
                comparison.progress(String.format(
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
}

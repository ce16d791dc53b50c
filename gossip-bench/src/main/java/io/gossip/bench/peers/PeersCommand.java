package io.gossip.bench.peers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures one library after the other, and writes a report. */
@Command(
        name = "peers",
        description =
                "Compares this library with memberlist, scalecube and JGroups on loopback: latency, cold and"
                        + " warm, idle traffic, the detection of killed and frozen processes, and false verdicts on paused ones.",
        sortOptions = false,
        footer = {"", "Exit codes: 0 done, 1 a library failed or one named by --only cannot run, 2 wrong usage."})
public final class PeersCommand implements Callable<Integer> {
    private static final int MIN_NODES = PeerCluster.SEPARATE_NODES + 2;
    private static final int MAX_NODES = 1_000;

    /** memberlist and scalecube exchange their whole state every 30 s, and the idle time must include that. */
    private static final ClusterRun.Durations FULL = durations(2, 10, 60, 8, 30);

    private static final ClusterRun.Durations QUICK = durations(1, 1, 1, 1, 2);

    private static final PauseRun.Profile FULL_PAUSES =
            new PauseRun.Profile(4, Duration.ofSeconds(3), Duration.ofMinutes(1));
    private static final PauseRun.Profile QUICK_PAUSES =
            new PauseRun.Profile(1, Duration.ofSeconds(1), Duration.ofSeconds(3));

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "LIBRARY",
            description =
                    "The libraries to measure (default: ${COMPLETION-CANDIDATES}). memberlist-equal has this library's probe and suspicion timers.")
    private Set<Library> libraries = EnumSet.allOf(Library.class);

    @Option(
            names = "--measure",
            split = ",",
            paramLabel = "EXPERIMENT",
            description =
                    "What to measure: ${COMPLETION-CANDIDATES} (default: all but pause and starve, which take minutes for each library).")
    private Set<Experiment> experiments = EnumSet.range(Experiment.LATENCY, Experiment.FREEZE);

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description =
                    "The size of each cluster, " + MIN_NODES + " to " + MAX_NODES + " (default: ${DEFAULT-VALUE}).")
    private int nodes = 64;

    @Option(names = "--quick", description = "Shorten each phase to a few seconds. Too short for reliable figures.")
    private boolean isQuick;

    @Option(
            names = "--go",
            paramLabel = "COMMAND",
            description = "The Go command that builds the program for memberlist (default: ${DEFAULT-VALUE}).")
    private String go = "go";

    @Mixin
    private PeerJars jars;

    @Mixin
    private Comparison comparison;

    private final PeersReport report = new PeersReport();

    /** Creates a command whose options the parser sets. */
    public PeersCommand() {}

    private static ClusterRun.Durations durations(
            final int settle, final int warmUp, final int compilation, final int sampling, final int idle) {
        return new ClusterRun.Durations(
                Duration.ofSeconds(settle),
                Duration.ofSeconds(warmUp),
                Duration.ofSeconds(compilation),
                Duration.ofSeconds(sampling),
                Duration.ofSeconds(idle));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        comparison.requireRange("--nodes", nodes, MIN_NODES, MAX_NODES);
        comparison.begin(HostPrograms.JVM_FLAGS, nodes + " nodes, " + (isQuick ? "quick" : "full"));
        try (Network network = Network.open()) {
            return run(network);
        }
    }

    private int run(final Network network) throws IOException, InterruptedException {
        final Map<Library, List<String>> commands = prepare(network);
        if (commands.isEmpty()) {
            return ExitCode.SOFTWARE;
        }
        final Set<Experiment> possible = EnumSet.copyOf(experiments);
        if (!network.isIsolated() && possible.remove(Experiment.IDLE)) {
            comparison.note("idle traffic is skipped: " + Network.NO_NAMESPACE);
        }
        for (final Library library : commands.keySet()) {
            measure(library, commands.get(library), network, possible);
        }
        return comparison.finish(report.toMarkdown());
    }

    /** Finds out before the first measurement which libraries cannot run. */
    private Map<Library, List<String>> prepare(final Network network) throws InterruptedException {
        final HostPrograms programs = new HostPrograms(jars.folder(), go, comparison.out());
        final Map<Library, List<String>> commands = new EnumMap<>(Library.class);
        for (final Library library : libraries) {
            if (library.needsIsolation() && !network.isIsolated()) {
                comparison.skip(library.title(), Network.NO_NAMESPACE);
                continue;
            }
            try {
                comparison.progress(library.title() + ": preparing");
                commands.put(library, programs.command(library));
            } catch (final IOException e) {
                comparison.skip(library.title(), e.getMessage());
            }
        }
        return commands;
    }

    private void measure(
            final Library library, final List<String> command, final Network network, final Set<Experiment> possible)
            throws InterruptedException {
        final Consumer<String> progress = text -> comparison.progress(library.title() + ": " + text);
        final Path logFile = comparison.out().resolve("peers-" + library + ".log");
        final ClusterRun.Durations durations = isQuick ? QUICK : FULL;
        try {
            Files.deleteIfExists(logFile);
            if (possible.contains(Experiment.LATENCY)) {
                try (PeerCluster cluster = new PeerCluster(nodes, 0)) {
                    progress.accept("starting " + nodes + " nodes in one process");
                    cluster.start(network.enter(command), logFile);
                    report.add(
                            library,
                            cluster.version(),
                            new ClusterRun(cluster, network, durations, progress).runBroadcasts());
                }
            }
            for (final boolean isAccuracy : List.of(false, true)) {
                final List<Experiment> group = possible.stream()
                        .filter(experiment -> experiment.measuresAccuracy() == isAccuracy)
                        .toList();
                if (group.isEmpty()) {
                    continue;
                }
                try (PeerCluster cluster = new PeerCluster(nodes, PeerCluster.SEPARATE_NODES)) {
                    progress.accept("starting " + nodes + " nodes");
                    cluster.start(network.enter(command), logFile);
                    final Map<Metric, Samples> samples = isAccuracy
                            ? new PauseRun(cluster, isQuick ? QUICK_PAUSES : FULL_PAUSES, progress).run(group)
                            : new ClusterRun(cluster, network, durations, progress).run(group);
                    report.add(library, cluster.version(), samples);
                }
            }
        } catch (final IOException | UncheckedIOException | IllegalStateException e) {
            comparison.fail(library.title() + " failed: " + e.getMessage() + "; see " + logFile);
        }
    }
}

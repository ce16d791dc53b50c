package io.gossip.bench.messages;

import io.gossip.bench.peers.Comparison;
import io.gossip.bench.peers.LoadProcess;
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
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures the events and requests of each library in alternating rounds, and writes a report. */
@Command(
        name = "messages",
        description =
                "Compares events and requests of 100 bytes with those of JGroups, among three nodes on loopback, and counts those that are lost or fail.",
        sortOptions = false,
        footer = {"", "Exit codes: 0 done, 1 a library failed or one named by --only cannot run, 2 wrong usage."})
public final class MessagesCommand implements Callable<Integer> {
    private static final List<String> FLAGS = List.of(
            "-Xms1g",
            "-Xmx1g",
            "-XX:+UseG1GC",
            "-Djava.net.preferIPv4Stack=true",
            "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED");
    private static final List<Integer> IN_FLIGHT = List.of(0, 64, 1);
    private static final int MAX_ROUNDS = 1_000;
    private static final int MAX_SECONDS = 3_600;
    private static final long WARM_UP_STEP_MS = 500;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "LIBRARY",
            description = "The libraries to measure (default: ${COMPLETION-CANDIDATES}).")
    private Set<MessageLibrary> libraries = EnumSet.allOf(MessageLibrary.class);

    @Option(names = "--rounds", paramLabel = "N", description = "Rounds of each load (default: ${DEFAULT-VALUE}).")
    private int rounds = 3;

    @Option(names = "--seconds", paramLabel = "N", description = "The length of a round (default: ${DEFAULT-VALUE}).")
    private int seconds = 4;

    @Option(
            names = "--warm-up",
            paramLabel = "SECONDS",
            description =
                    "The longest warm-up of a library. It ends sooner if the JIT compiler has settled (default: ${DEFAULT-VALUE}).")
    private int warmUpSeconds = 40;

    @Mixin
    private PeerJars jars;

    @Mixin
    private Comparison comparison;

    private final MessagesReport report = new MessagesReport();
    private final Map<MessageLibrary, LoadProcess> processes = new EnumMap<>(MessageLibrary.class);

    /** Creates a command whose options the parser sets. */
    public MessagesCommand() {}

    @Override
    public Integer call() throws IOException {
        comparison.requireRange("--rounds", rounds, 1, MAX_ROUNDS);
        comparison.requireRange("--seconds", seconds, 1, MAX_SECONDS);
        comparison.requireRange("--warm-up", warmUpSeconds, 0, MAX_SECONDS);
        comparison.begin(FLAGS, rounds + " rounds of " + seconds + " s");
        try (Network network = Network.open()) {
            try {
                libraries.forEach(library -> start(library, network));
                IN_FLIGHT.forEach(inFlight -> measure(new MessageLoad(inFlight, 1_000L * seconds)));
            } catch (final UncheckedIOException e) {
                comparison.fail(e.getMessage());
            } finally {
                processes.values().forEach(LoadProcess::close);
            }
        }
        return processes.isEmpty() ? ExitCode.SOFTWARE : comparison.finish(report.toMarkdown());
    }

    private void start(final MessageLibrary library, final Network network) {
        final LoadProcess process;
        try {
            final Optional<Path> peerJars =
                    library == MessageLibrary.JGROUPS ? Optional.of(jars.folder()) : Optional.empty();
            final List<String> command = new ArrayList<>(network.enter(PeerJars.javaCommand(FLAGS, peerJars)));
            command.addAll(List.of(MessageHost.class.getName(), library.name()));
            process =
                    new LoadProcess(library.title(), command, comparison.out().resolve("messages-" + library + ".log"));
        } catch (final IOException e) {
            comparison.skip(library.title(), e.getMessage());
            return;
        }
        processes.put(library, process);
        comparison.progress(library.title() + ": warming up");
        JitWarmUp.run(
                () -> IN_FLIGHT.forEach(inFlight -> run(process, new MessageLoad(inFlight, WARM_UP_STEP_MS))),
                process::compilationMs,
                Duration.ofSeconds(warmUpSeconds));
    }

    private void measure(final MessageLoad load) {
        final List<MessageLibrary> order = new ArrayList<>(processes.keySet());
        for (int round = 1; round <= rounds; round++) {
            for (final MessageLibrary library : order) {
                // This spends the burst allowance of a rate limit, which would otherwise inflate the rate.
                run(processes.get(library), new MessageLoad(load.inFlight(), WARM_UP_STEP_MS));
                final MessageLoad.Result result = run(processes.get(library), load);
                report.add(load, library, result);
                comparison.progress(String.format(
                        Locale.ROOT,
                        "%s, %s, round %d: %,.0f per second",
                        load.title(),
                        library.title(),
                        round,
                        result.perSecond()));
            }
            Collections.reverse(order);
        }
    }

    private static MessageLoad.Result run(final LoadProcess process, final MessageLoad load) {
        return process.run(load, load.millis(), MessageLoad.Result.class);
    }
}

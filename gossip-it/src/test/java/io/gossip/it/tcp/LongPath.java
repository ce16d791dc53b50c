package io.gossip.it.tcp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.it.namespace.Namespaces;
import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.UserClassPath;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/** Two addresses in a network namespace, with the link emulator of the benchmarks between them. */
final class LongPath implements AutoCloseable {
    static final String NEAR = "10.79.0.1";
    static final String FAR = "10.79.1.1";

    private static final String HOST = "path";
    private static final String MBIT_PER_SECOND = "1000";
    private static final String QUEUE_MS = "100";

    @SuppressWarnings("InlineFormatString") // a whole file
    private static final String LOSS = """
            add table ip loss
            add chain ip loss input { type filter hook input priority 0; }
            add rule ip loss input iifname wan numgen random mod 100 >= %d accept
            add rule ip loss input iifname wan drop
            """;

    private final Namespaces hosts = new Namespaces();
    private Process emulatorOrNull;

    /** Creates the path, or throws an {@link IllegalStateException} and leaves nothing behind. The loss applies to each direction. */
    LongPath(final int roundTripMs, final int lossPercent) {
        try (InputStream script = LongPath.class.getResourceAsStream("/io/gossip/bench/links/link.py")) {
            hosts.add(HOST);
            hosts.run(HOST, "nft", LOSS.formatted(lossPercent));
            final List<String> command = new ArrayList<>(hosts.commandPrefix(HOST));
            command.addAll(List.of("python3", "-I", "-c", new String(script.readAllBytes(), UTF_8), NEAR, FAR));
            command.addAll(List.of(Integer.toString(roundTripMs), MBIT_PER_SECOND, QUEUE_MS));
            emulatorOrNull =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            emulatorOrNull.outputWriter(UTF_8).append("ready\n").flush();
            final String line = emulatorOrNull.inputReader(UTF_8).readLine();
            if (!"ready".equals(line)) {
                throw new IOException("the emulator has not started, output='" + line + "'");
            }
        } catch (final IOException | IllegalStateException e) {
            close();
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    /** Returns the reason why this system cannot create such a path, if there is one. */
    static Optional<String> obstacle() {
        try {
            new LongPath(1, 0).close();
            return Optional.empty();
        } catch (final IllegalStateException e) {
            return Optional.of("needs Linux, root, ip, nft, python3 and /dev/net/tun: " + e.getMessage());
        }
    }

    /** Runs a {@link LongPathProcess} to its end, and returns its results. */
    Properties run(final String transport, final LongPathProcess.Load load) {
        final List<String> command = new ArrayList<>(hosts.commandPrefix(HOST));
        command.add(JavaInstallation.current().launcher());
        command.addAll(JavaInstallation.SHORT_LIVED);
        command.addAll(List.of("-cp", UserClassPath.dutiesOver(transport), LongPathProcess.class.getName()));
        command.add(load.name());
        final FinishedProcess run = FinishedProcess.run(new ProcessBuilder(command));
        assertEquals(0, run.exitCode(), run::toString);
        final Properties results = new Properties();
        try {
            results.load(new StringReader(run.output()));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return results;
    }

    @Override
    public void close() {
        if (emulatorOrNull != null) {
            emulatorOrNull.destroyForcibly().onExit().join();
        }
        hosts.close();
    }
}

package io.gossip.bench.locks;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.gossip.bench.peers.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The launcher's end of a {@link LockHost}. It owns the directory of the servers. */
final class LockProcess implements AutoCloseable {
    static final List<String> FLAGS = List.of("-Xms1g", "-Xmx1g", "-XX:+UseG1GC", "-Djava.net.preferIPv4Stack=true");

    /** The time for starting the servers and for the last attempts, after which the process is killed. */
    private static final long REPLY_TIMEOUT_MS = 180_000;

    private final ObjectMapper json = new ObjectMapper();
    private final LockLibrary library;
    private final Path logFile;
    private final Path directory;
    private final ChildProcess process;
    private long compilationMs;

    /**
     * Starts the process.
     *
     * @param java its command without the main class
     * @param out receives the log, and the servers' files while the process runs
     */
    LockProcess(
            final LockLibrary library,
            final Durability durability,
            final int clients,
            final List<String> java,
            final Path out)
            throws IOException {
        this.library = library;
        this.logFile = out.resolve("locks-" + library + "-" + durability + ".log");
        this.directory = Files.createTempDirectory(out, "locks-data-");
        final List<String> command = new ArrayList<>(java);
        command.addAll(List.of(
                LockHost.class.getName(),
                library.name(),
                durability.name(),
                Integer.toString(clients),
                directory.toString()));
        try {
            this.process = new ChildProcess(command, logFile);
        } catch (final IOException e) {
            Files.delete(directory);
            throw e;
        }
    }

    LockLoad.Result run(final LockLoad load) {
        try {
            final String reply = process.ask(json.writeValueAsString(load), load.millis() + REPLY_TIMEOUT_MS);
            final LockLoad.Result result = json.readValue(reply, LockLoad.Result.class);
            compilationMs += result.compilationMs();
            return result;
        } catch (final IOException e) {
            throw new UncheckedIOException(
                    library.title() + " failed: its process ended or hung, cause='" + e.getMessage() + "'; see "
                            + logFile,
                    e);
        }
    }

    /** Returns the time of the JIT compiler during all runs so far. */
    long compilationMs() {
        return compilationMs;
    }

    @Override
    public void close() throws IOException {
        process.close();
        try (Stream<Path> files = Files.walk(directory)) {
            for (final Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}

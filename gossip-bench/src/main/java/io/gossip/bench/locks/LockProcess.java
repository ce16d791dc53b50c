package io.gossip.bench.locks;

import io.gossip.bench.peers.LoadProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The launcher's end of a {@link LockHost}. It owns the directory of the servers. */
final class LockProcess implements AutoCloseable {
    static final List<String> FLAGS = List.of("-Xms1g", "-Xmx1g", "-XX:+UseG1GC", "-Djava.net.preferIPv4Stack=true");

    private final Path directory;
    private final LoadProcess process;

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
        final Path logFile = out.resolve("locks-" + library + "-" + durability + ".log");
        this.directory = Files.createTempDirectory(out, "locks-data-");
        final List<String> command = new ArrayList<>(java);
        command.addAll(List.of(
                LockHost.class.getName(),
                library.name(),
                durability.name(),
                Integer.toString(clients),
                directory.toString()));
        try {
            this.process = new LoadProcess(library.title(), command, logFile);
        } catch (final IOException e) {
            Files.delete(directory);
            throw e;
        }
    }

    LockLoad.Result run(final LockLoad load) {
        return process.run(load, load.millis(), LockLoad.Result.class);
    }

    /** Returns the time of the JIT compiler during all runs so far. */
    long compilationMs() {
        return process.compilationMs();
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

package io.gossip.bench.peers;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** A child JVM that runs loads on request. Each load and each result is one line of JSON. Not thread-safe. */
public final class LoadProcess implements AutoCloseable {
    /** The time for starting the nodes and for working off a backlog, after which the process is killed. */
    private static final long REPLY_TIMEOUT_MS = 180_000;

    private static final ObjectMapper JSON = new ObjectMapper();

    private final String title;
    private final Path logFile;
    private final ChildProcess process;
    private long compilationMs;

    /** The outcome of a load. */
    public interface Outcome {
        /** {@return the time of the JIT compiler during the load} */
        long compilationMs();
    }

    /** Runs the loads in the child. */
    public interface Runner<L> {
        /** Runs one load to its end. */
        Outcome run(L load) throws Exception;
    }

    /** Starts a command that calls {@link #serve}. The title names it in errors. */
    public LoadProcess(final String title, final List<String> command, final Path logFile) throws IOException {
        this.title = title;
        this.logFile = logFile;
        this.process = new ChildProcess(command, logFile);
    }

    /** Runs in the child, and answers each load until the input ends. */
    public static <L> void serve(final Class<L> type, final Runner<L> runner) throws Exception {
        final BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            System.out.println(JSON.writeValueAsString(runner.run(JSON.readValue(line, type))));
        }
    }

    /**
     * Runs a load of the given duration, and waits for its outcome.
     *
     * @throws UncheckedIOException if the process ends or hangs
     */
    public <R extends Outcome> R run(final Record load, final long millis, final Class<R> type) {
        try {
            final R result =
                    JSON.readValue(process.ask(JSON.writeValueAsString(load), millis + REPLY_TIMEOUT_MS), type);
            compilationMs += result.compilationMs();
            return result;
        } catch (final IOException e) {
            throw new UncheckedIOException(
                    title + " failed: its process ended or hung, load=" + load + " cause='" + e.getMessage() + "'; see "
                            + logFile,
                    e);
        }
    }

    /** {@return the time of the JIT compiler during all runs so far} */
    public long compilationMs() {
        return compilationMs;
    }

    @Override
    public void close() {
        process.close();
    }
}

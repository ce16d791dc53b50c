package io.gossip.bench.peers;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A process that answers each line of its input with one line, and ends when its input does. Not thread-safe. */
public final class ChildProcess implements AutoCloseable {
    private static final long EXIT_TIMEOUT_MS = 10_000;

    private final Process process;

    /**
     * Starts the process.
     *
     * @param logFile receives its standard error
     */
    public ChildProcess(final List<String> command, final Path logFile) throws IOException {
        process = new ProcessBuilder(command).redirectError(logFile.toFile()).start();
    }

    /**
     * Sends a line and returns the reply.
     *
     * @param timeoutMs the time after which the process is killed
     * @throws IOException if the process has ended or was killed
     */
    public String ask(final String line, final long timeoutMs) throws IOException {
        final CompletableFuture<Void> watchdog = killAfter(timeoutMs);
        try {
            process.outputWriter(StandardCharsets.UTF_8)
                    .append(line)
                    .append('\n')
                    .flush();
            final String reply = process.inputReader(StandardCharsets.UTF_8).readLine();
            if (reply == null) {
                throw new IOException("no reply");
            }
            return reply;
        } finally {
            watchdog.cancel(false);
        }
    }

    private CompletableFuture<Void> killAfter(final long millis) {
        return CompletableFuture.runAsync(
                process::destroyForcibly, CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS));
    }

    /** Ends the input, so that the process closes its nodes, and waits for its exit. */
    @Override
    public void close() {
        final CompletableFuture<Void> watchdog = killAfter(EXIT_TIMEOUT_MS);
        try {
            process.getOutputStream().close();
        } catch (final IOException e) {
            process.destroyForcibly();
        }
        process.onExit().join();
        watchdog.cancel(false);
    }
}

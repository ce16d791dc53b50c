package io.gossip.bench.peers;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/** The launcher's end of a {@link NodeHost}, or of its Go counterpart. */
final class HostProcess implements AutoCloseable {
    private final Process process;

    /** A frozen process does not notice the end of its input, so it must be killed if the launcher is interrupted. */
    private final Thread shutdownHook = new Thread(this::kill);

    private volatile boolean isKilled;

    HostProcess(final List<String> command, final Path logFile, final EventLog events) throws IOException {
        process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.appendTo(logFile.toFile()))
                .start();
        Runtime.getRuntime().addShutdownHook(shutdownHook);
        final Thread reader = new Thread(() -> read(events), "host-" + process.pid());
        reader.setDaemon(true);
        reader.start();
    }

    private void read(final EventLog events) {
        String cause = "end of output";
        try (BufferedReader lines = process.inputReader(UTF_8)) {
            lines.lines().forEach(events::add);
        } catch (final IOException | RuntimeException e) {
            cause = e.toString();
        }
        if (!isKilled) {
            events.fail("a node's process stopped reporting, cause='" + cause + "'");
        }
    }

    void send(final String... words) {
        try {
            process.getOutputStream().write((String.join(" ", words) + "\n").getBytes(UTF_8));
            process.getOutputStream().flush();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends SIGKILL. */
    void kill() {
        isKilled = true;
        process.destroyForcibly();
    }

    /** Sends SIGSTOP. */
    void freeze() throws IOException, InterruptedException {
        signal("STOP");
    }

    /** Sends SIGCONT. */
    void resume() throws IOException, InterruptedException {
        signal("CONT");
    }

    /** Uses the shell's own command, because minimal systems have no program {@code kill}. */
    private void signal(final String name) throws IOException, InterruptedException {
        if (new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())
                        .start()
                        .waitFor()
                != 0) {
            throw new IOException("cannot signal a process, signal=" + name + " pid=" + process.pid());
        }
    }

    @Override
    public void close() {
        kill();
        process.onExit().join();
        Runtime.getRuntime().removeShutdownHook(shutdownHook);
    }
}

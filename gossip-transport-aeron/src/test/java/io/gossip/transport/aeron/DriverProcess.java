package io.gossip.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.CommonContext;
import io.gossip.testkit.transport.TransportPeer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** A media driver in a process of its own, as docs/transport-aeron.md says how to start one. */
final class DriverProcess implements AutoCloseable {
    private static final long ACTIVE_MS = 3_000;
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private final Path directory;
    private final Path log;
    private Process process;

    /** @param directory where it is reached; made when it starts */
    DriverProcess(final Path directory) {
        this.directory = directory;
        this.log = directory.resolveSibling(directory.getFileName() + ".log");
    }

    /** Returns when it answers. */
    void start() {
        launch(List.of());
        until(this::isActive);
    }

    /** Starts Aeron's own driver of an older version, with a receiver thread, and returns when it answers. */
    void start(final OlderAeron aeron) {
        final List<String> command = new ArrayList<>(aeron.java());
        command.addAll(List.of(
                "-Daeron.dir=" + directory,
                "-Daeron.threading.mode=SHARED_NETWORK",
                "-Daeron.client.liveness.timeout=5s",
                "io.aeron.driver.MediaDriver"));
        spawn(command);
        until(this::isActive);
    }

    /** The same, where the shell was told first what others may do with the files that it makes. */
    void startWithUmask(final String umask) {
        launch(List.of("sh", "-c", "umask " + umask + " && exec \"$@\"", "sh"));
        until(this::isActive);
    }

    private void until(final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + TransportPeer.PATIENCE_NS;
        while (!condition.getAsBoolean()) {
            LockSupport.parkNanos(LOOK_NS);
            assertTrue(System.nanoTime() < deadlineNs, this::lastWords);
            assertTrue(process.isAlive(), this::lastWords);
        }
    }

    private String lastWords() {
        return "the driver does not start, alive=" + process.isAlive() + " output=" + output();
    }

    private String output() {
        try {
            return Files.readString(log);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns when it answers, after something was in its way that is removed once it waits for that. */
    void startAfterwards(final Runnable removal) {
        launch(List.of());
        until(() -> output().contains("media driver waits"));
        removal.run();
        until(this::isActive);
    }

    private boolean isActive() {
        try {
            return CommonContext.isDriverActive(directory.toFile(), ACTIVE_MS, message -> {});
        } catch (final Exception e) {
            // The file of the one before is being replaced.
            return false;
        }
    }

    private void launch(final List<String> shell) {
        final List<String> command = new ArrayList<>(shell);
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                "-Xmx64m",
                "-XX:+UseSerialGC",
                "-Daeron.dir=" + directory,
                "-cp",
                System.getProperty("java.class.path"),
                MediaDriverMain.class.getName()));
        spawn(command);
    }

    private void spawn(final List<String> command) {
        try {
            process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** By SIGKILL: it has no time to say anything, or to tidy up. */
    void kill() {
        process.destroyForcibly();
        process.onExit().join();
    }

    @Override
    public void close() {
        kill();
    }
}

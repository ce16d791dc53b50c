package io.gossip.cli.hook;

import io.gossip.cli.report.NativeText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Runs an operator's shell command with limits on time and output. Data from members is passed on standard input and in environment
 * variables, never in the command line. Thread-safe.
 */
final class ShellCommand {
    /** The output limit that discards standard output. */
    static final int NO_OUTPUT = 0;

    /** Number of bytes of standard error that are kept for the error message. */
    private static final int MAX_ERROR_LENGTH = 1_000;

    /** The interval at which the pipes are drained. */
    private static final long POLL_MS = 10;

    private static final int PIPE_LENGTH = 64 << 10;

    private final String line;
    private final int maxOutput;

    /**
     * Creates a command.
     *
     * @param maxOutput the limit of standard output in bytes, or {@link #NO_OUTPUT}
     */
    ShellCommand(final String line, final int maxOutput) {
        this.line = line;
        this.maxOutput = maxOutput;
    }

    /**
     * Runs the command and waits for it to exit.
     *
     * @param trigger supplies the environment variables
     * @param input the standard input
     * @param hasTime polled every few milliseconds; the command is killed once it returns false
     * @return the standard output
     * @throws HookException if the command cannot be started, has a non-zero exit code, or exceeds a limit
     */
    byte[] run(final HookTrigger trigger, final byte[] input, final BooleanSupplier hasTime) {
        final Process process = start(trigger, input);
        try (InputStream out = process.getInputStream();
                InputStream errors = process.getErrorStream()) {
            final Captured captured = new Captured(out, errors, maxOutput);
            while (!process.waitFor(POLL_MS, TimeUnit.MILLISECONDS)) {
                captured.read();
                if (!hasTime.getAsBoolean()) {
                    throw new HookException("the command took too long and was killed");
                }
            }
            captured.read();
            if (process.exitValue() != 0) {
                throw new HookException("the command failed, exitCode=" + process.exitValue() + " said='"
                        + captured.errorOutput() + "'");
            }
            return captured.output.toByteArray();
        } catch (final IOException e) {
            throw new HookException("the command's output cannot be read, cause=" + e, e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new HookException("interrupted, so the command was killed", e);
        } finally {
            kill(process);
        }
    }

    private Process start(final HookTrigger trigger, final byte[] input) {
        trigger.variables().forEach(ShellCommand::requireReadable);
        final ProcessBuilder builder = new ProcessBuilder("sh", "-c", line);
        builder.environment().putAll(trigger.variables());
        if (maxOutput == NO_OUTPUT) {
            builder.redirectOutput(ProcessBuilder.Redirect.DISCARD);
        }
        try {
            // Writing to a pipe would block if the command does not read its input.
            final Path file = Files.createTempFile("gossip-", ".in");
            Process process = null;
            try {
                Files.write(file, input);
                process = builder.redirectInput(file.toFile()).start();
                return process;
            } finally {
                // The command has the file open by now. Windows therefore deletes it only after the command has ended.
                if (!file.toFile().delete() && process != null) {
                    final var _ = process.onExit().thenRun(file.toFile()::delete);
                }
            }
        } catch (final IOException e) {
            throw new HookException("the command cannot be started, cause=" + e, e);
        }
    }

    /** Rejects text that the locale cannot encode, because different names could otherwise become equal. */
    private static void requireReadable(final String name, final String value) {
        if (!NativeText.canHold(value)) {
            throw new HookException(
                    "the value cannot be passed to a command in the agent's locale, set LC_ALL=C.UTF-8, " + name + "='"
                            + value + "' charset=" + NativeText.charset());
        }
    }

    /** Kills a running command and its descendants. Background processes of a command that has exited keep running. */
    private static void kill(final Process process) {
        if (process.isAlive()) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    /** Collects output without blocking, because a background process of the command may keep the pipes open indefinitely. */
    private static final class Captured {
        private final ByteArrayOutputStream output = new ByteArrayOutputStream();
        private final ByteArrayOutputStream errorOutput = new ByteArrayOutputStream();
        private final InputStream out;
        private final InputStream errors;
        private final int maxOutput;

        Captured(final InputStream out, final InputStream errors, final int maxOutput) {
            this.out = out;
            this.errors = errors;
            this.maxOutput = maxOutput;
        }

        void read() throws IOException {
            while (out.available() > 0) {
                output.write(out.readNBytes(Math.min(out.available(), PIPE_LENGTH)));
                if (output.size() > maxOutput) {
                    throw new HookException("the command printed too much and was killed, limit=" + maxOutput);
                }
            }
            final byte[] next = errors.readNBytes(Math.min(errors.available(), PIPE_LENGTH));
            errorOutput.write(next, 0, Math.min(next.length, MAX_ERROR_LENGTH - errorOutput.size()));
        }

        String errorOutput() {
            return errorOutput.toString(StandardCharsets.UTF_8).strip();
        }
    }
}

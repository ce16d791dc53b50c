package io.gossip.cli.process;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeId;
import io.gossip.cli.command.RootCommand;
import io.gossip.cli.control.RunDirectory;
import io.gossip.cli.query.AgentProxy;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import picocli.CommandLine;

/** Runs the executable jar on plain java, and ends what it started. Runs have a run-time directory of their own. */
final class Cli implements AutoCloseable {
    static final Path JAR = Path.of("target/gossip.jar").toAbsolutePath();
    /** Only what never comes about takes so long. On a full machine the demo starts four nodes in 40 s each. */
    private static final long PATIENCE_S = 300;

    private static final String FOLDER = "XDG_RUNTIME_DIR";

    private final Path folder;
    private final Map<String, String> environment;
    private final List<Running> started = new ArrayList<>();

    /** @param folder for output and sockets; a short path */
    Cli(final Path folder) {
        this(folder, Map.of(FOLDER, folder.toString()));
    }

    /** @param environment names the folder for sockets, or does not */
    Cli(final Path folder, final Map<String, String> environment) {
        this.folder = folder;
        this.environment = environment;
    }

    /** What a process printed, and its exit code. */
    record Result(int exitCode, String out, String err) {}

    /** A process. */
    record Running(Process process, Path out, Path err) {
        /** Waits for its end. */
        Result result() throws IOException, InterruptedException {
            assertTrue(process.waitFor(PATIENCE_S, TimeUnit.SECONDS), "still running, pid=" + process.pid());
            return new Result(process.exitValue(), Files.readString(out), Files.readString(err));
        }

        String printed() {
            try {
                return Files.readString(out);
            } catch (final IOException e) {
                throw new java.io.UncheckedIOException(e);
            }
        }
    }

    /** Starts it with the flags of the launcher for what lives for a moment. */
    Running start(final String... arguments) throws IOException {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xshare:auto"));
        // What a demo that is killed cannot remove shall go with the test's own folder.
        command.add("-Djava.io.tmpdir=" + folder);
        command.addAll(List.of("-jar", JAR.toString()));
        command.addAll(List.of(arguments));
        return launch(command);
    }

    /** Runs it to its end in a process. */
    Result runApart(final String... arguments) throws IOException, InterruptedException {
        return start(arguments).result();
    }

    /** Runs a command that talks to agents in this process, which spares the start of a JVM. */
    Result run(final String... arguments) {
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        final CommandLine command = RootCommand.commandLine(environment);
        command.setOut(new PrintWriter(out));
        command.setErr(new PrintWriter(err));
        final int exitCode = command.execute(arguments);
        return new Result(exitCode, out.toString(), err.toString());
    }

    Running launch(final List<String> command) throws IOException {
        final Path out = Files.createTempFile(folder, "", ".out");
        final Path err = Files.createTempFile(folder, "", ".err");
        final ProcessBuilder builder =
                new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile());
        builder.environment().remove(FOLDER);
        builder.environment().putAll(environment);
        final Running running = new Running(builder.start(), out, err);
        started.add(running);
        return running;
    }

    /** What an agent answers; ask in the same way as commands do. */
    AgentProxy agent(final String id) {
        return new AgentProxy(RunDirectory.open(folder.resolve("gossip")).socketOf(NodeId.of(id)));
    }

    /** Waits until something holds, looked at every few milliseconds, however busy the machine is. */
    static void await(final BooleanSupplier condition) {
        Awaitility.await()
                .pollInSameThread()
                .pollInterval(5, TimeUnit.MILLISECONDS)
                .atMost(PATIENCE_S, TimeUnit.SECONDS)
                .until(condition::getAsBoolean);
    }

    @Override
    public void close() {
        started.forEach(running -> running.process().destroyForcibly());
        started.forEach(running -> running.process().onExit().join());
    }
}

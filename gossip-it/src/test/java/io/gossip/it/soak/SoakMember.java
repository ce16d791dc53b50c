package io.gossip.it.soak;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.gossip.it.TransportUnderTest;
import io.gossip.it.namespace.FirewalledNetwork;
import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.UserClassPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The test's end of a {@link SoakProcess}, across its restarts. */
final class SoakMember {
    private final ProcessBuilder builder;
    private final Path log;
    private Process process;

    SoakMember(
            final int number,
            final TransportUnderTest transport,
            final FirewalledNetwork network,
            final Path directory,
            final Path drivers)
            throws IOException {
        final Path home = Files.createDirectory(directory.resolve(SoakProcess.id(number)));
        final List<String> command = new ArrayList<>(network.commandPrefix(number));
        command.add(JavaInstallation.current().launcher());
        command.addAll(JavaInstallation.SHORT_LIVED);
        command.addAll(transport.jvmFlags());
        command.addAll(List.of("-Xmx96m", "-XX:+ExitOnOutOfMemoryError", "-cp", UserClassPath.allTransports()));
        command.addAll(List.of(
                SoakProcess.class.getName(), Integer.toString(number), transport.transportName(), drivers.toString()));
        log = home.resolve("log");
        builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
        start();
    }

    void start() throws IOException {
        process = builder.start();
    }

    String ask(final String query) throws IOException {
        process.outputWriter(UTF_8).append(query).append('\n').flush();
        final String reply = process.inputReader(UTF_8).readLine();
        assertNotNull(reply, "the process has ended, log=" + log);
        return reply;
    }

    void signal(final String name) {
        assertEquals(
                0,
                FinishedProcess.run(new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()))
                        .exitCode());
    }

    void kill() {
        process.destroyForcibly().onExit().join();
    }

    void assertNoViolation() throws IOException {
        assertEquals(
                List.of(),
                Files.readAllLines(log).stream()
                        .filter(line -> line.contains(SoakProcess.VIOLATION))
                        .toList(),
                log::toString);
    }
}

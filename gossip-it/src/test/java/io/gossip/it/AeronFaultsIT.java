package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import io.gossip.it.node.NodeProcess;
import io.gossip.it.node.RemoteCluster;
import io.gossip.it.node.RemoteNode;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.UserClassPath;
import io.gossip.jqwik.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Processes over Aeron under a freeze, the loss of a driver and without a usable TCP port. */
@Tag("long")
@Execution(ExecutionMode.CONCURRENT)
class AeronFaultsIT extends AeronScenario {
    @Test
    void shouldRejoinWithTheSameDriverAfterAFreezeOfTenSeconds() {
        try (RemoteCluster cluster = new RemoteCluster(TransportUnderTest.AERON)) {
            final RemoteNode a = launch(cluster, "a");
            final RemoteNode b = launch(cluster, "b");
            final RemoteNode c = launch(cluster, "c");
            join(a, b, c);

            c.freeze(Duration.ofSeconds(10), () -> awaitDown(c, a, b));

            writeAndAgree("thawed", a, b, c);
            assertEquals(0, c.counter("transport drivers lost"));
        }
    }

    @Test
    void shouldRejoinWhenItsExternalDriverIsKilledAndRestarted() throws IOException {
        final Path directory = folder.resolve("external");
        Process driver = startDriver(directory);
        try (RemoteCluster cluster = new RemoteCluster(TransportUnderTest.AERON)) {
            final RemoteNode a = launch(cluster, "a");
            final RemoteNode b = launch(cluster, "b");
            final RemoteNode c = cluster.launch(
                    cluster.settings("c"),
                    List.of(),
                    List.of(NodeProcess.optionFlag("aeronDirectory", directory.toString())));
            join(a, b, c);

            driver.destroyForcibly().onExit().join();
            awaitDown(c, a, b);
            driver = startDriver(directory);

            writeAndAgree("reconnected", a, b, c);
            assertTrue(c.counter("transport drivers lost") > 0);
        } finally {
            driver.destroyForcibly().onExit().join();
        }
    }

    private static Process startDriver(final Path directory) throws IOException {
        final List<String> command =
                new ArrayList<>(List.of(JavaInstallation.current().launcher()));
        command.addAll(JavaInstallation.SHORT_LIVED);
        command.addAll(TransportUnderTest.AERON.jvmFlags());
        command.addAll(List.of(
                "-Daeron.dir=" + directory,
                "-cp",
                UserClassPath.allTransports(),
                "io.gossip.transport.aeron.MediaDriverMain"));
        final Process driver = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        assertTrue(driver.inputReader().lines().anyMatch(line -> line.contains("media driver started")));
        return driver;
    }

    @Test
    void shouldDetectADeadNodeWhoseTcpPortBelongsToAnotherProgram() throws IOException {
        try (ServerSocket other = new ServerSocket(FreePorts.next(), 100, InetAddress.getLoopbackAddress());
                RemoteCluster cluster = new RemoteCluster(TransportUnderTest.AERON)) {
            final RemoteNode a = launch(cluster, "a");
            final RemoteNode b = launch(cluster, "b");
            final RemoteNode c = cluster.launch(
                    cluster.settings("c").withBind(new NodeAddress("127.0.0.1", other.getLocalPort())),
                    List.of(),
                    List.of(embedded().get(0), NodeProcess.optionFlag("tcpPort", "bind")));
            join(a, b, c);
            assertEquals(1, c.counter("transport TCP errors"));

            c.kill();

            awaitDown(c, a, b);
        }
    }
}

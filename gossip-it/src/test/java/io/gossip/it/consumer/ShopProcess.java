package io.gossip.it.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.PrintingProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Launches the Spring Boot application of the consumers' build. */
final class ShopProcess {
    private ShopProcess() {}

    /** Starts the application of a project. Its shutdown waits for unfinished work for longer than any test. */
    static PrintingProcess launch(final String project, final String id, final List<String> properties)
            throws IOException {
        final FinishedProcess build = ConsumerBuild.run();
        assertEquals(0, build.exitCode(), () -> build.output() + build.errors());
        final List<String> arguments = new ArrayList<>(List.of(
                "-jar",
                ConsumerBuild.DIRECTORY
                        .resolve(project + "/target/consumer.jar")
                        .toString(),
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--spring.lifecycle.timeout-per-shutdown-phase=1h",
                "--gossip.node-id=" + id,
                "--gossip.bind=127.0.0.1:0",
                "--gossip.tolerated-pause=30s"));
        arguments.addAll(properties);
        final PrintingProcess process = new PrintingProcess(id, java(arguments).start(), line -> {}, () -> {});
        process.begin();
        return process;
    }

    /** Returns the command of a short-lived JVM, whose output includes its log. */
    static ProcessBuilder java(final List<String> arguments) {
        final List<String> command =
                new ArrayList<>(List.of(JavaInstallation.current().launcher()));
        command.addAll(JavaInstallation.SHORT_LIVED);
        command.addAll(arguments);
        return FinishedProcess.withoutJvmOptions(new ProcessBuilder(command)).redirectErrorStream(true);
    }

    /** Waits until the application is ready, and returns the port of its web server. */
    static int port(final PrintingProcess shop) {
        shop.await("webPort=");
        return Integer.parseInt(shop.printed("webPort=").get(0).replaceAll("\\D", ""));
    }

    /** Opens a stream of server-sent events, and waits for its first byte. */
    static Socket openStream(final PrintingProcess shop) throws IOException {
        final Socket client = new Socket(InetAddress.getLoopbackAddress(), port(shop));
        client.getOutputStream()
                .write("GET /events HTTP/1.1\r\nHost: shop\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        assertNotEquals(-1, client.getInputStream().read());
        return client;
    }
}

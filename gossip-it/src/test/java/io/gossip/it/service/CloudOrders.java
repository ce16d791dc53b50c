package io.gossip.it.service;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.PrintingProcess;
import io.gossip.services.Instance;
import io.gossip.services.Services;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;

/**
 * Starts web applications of Spring Boot. One is {@code orders}: asked for {@code /order}, it asks {@code http://billing/invoice} through Spring
 * Cloud's load balancer.
 */
public final class CloudOrders implements ServiceProcesses.Launcher, Callable<String>, AutoCloseable {
    private static final String ORDERS = "orders";
    private static final Duration PATIENCE = Duration.ofMinutes(6);
    private static final int OK = 200;

    private final Gossiper node =
            Gossiper.node("peer").transport("udp").bind("127.0.0.1:0").build();
    private final Services services = Services.of(node);
    private final HttpClient http = HttpClient.newHttpClient();
    private final Function<String, List<String>> commands;
    private final PrintingProcess orders;

    /** @param commands by the id of a member: the application, without arguments */
    public CloudOrders(final Function<String, List<String>> commands) throws IOException {
        this.commands = commands;
        node.start();
        orders = new PrintingProcess(ORDERS, launch(ORDERS), line -> {}, () -> {});
        orders.begin();
    }

    @Override
    public Process launch(final String id) throws IOException {
        final List<String> command = new ArrayList<>(commands.apply(id));
        command.addAll(List.of(
                "--spring.application.name=" + (id.equals(ORDERS) ? ORDERS : "billing"),
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--logging.level.root=error",
                "--gossip.node-id=" + id,
                "--gossip.bind=127.0.0.1:0",
                "--gossip.seeds=" + node.address(),
                "--gossip.expected-members=1"));
        return FinishedProcess.withoutJvmOptions(new ProcessBuilder(command))
                .redirectErrorStream(true)
                .start();
    }

    /** It is found as the others are. */
    private URI uri() {
        assertTrue(
                node.await(all -> !orders.isRunning() || services.choose(ORDERS).isPresent(), PATIENCE)
                        && orders.isRunning(),
                orders::toString);
        return services.choose(ORDERS).map(Instance::uri).orElseThrow();
    }

    @Override
    public String call() throws IOException, InterruptedException {
        final HttpResponse<String> response = http.send(
                HttpRequest.newBuilder(uri().resolve("/order")).build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != OK) {
            throw new IOException("status=" + response.statusCode() + " body=" + response.body());
        }
        return response.body();
    }

    /** {@return why its requests have failed, a line for each} */
    public String errors() {
        return String.join("\n", orders.printed("ERROR"));
    }

    @Override
    public void close() {
        orders.kill();
        node.close();
    }
}

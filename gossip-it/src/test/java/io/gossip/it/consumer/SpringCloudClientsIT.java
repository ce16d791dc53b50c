package io.gossip.it.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.gossip.Gossiper;
import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.PrintingProcess;
import io.gossip.services.Instance;
import io.gossip.services.Services;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Follows one service through its life cycle with each client of Spring Cloud. Spring starts slowly, so this is one test with two
 * applications, and further instances are plain servers.
 */
@Timeout(value = 1_200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Order(1)
@Tag("long")
@Tag("full")
class SpringCloudClientsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String GATEWAY = "/billing/invoice";
    private static final List<String> CLIENTS = List.of(GATEWAY, "/rest-template", "/web-client", "/feign");
    private static final String FAILED = "failed";
    private static final int CALLS = 6;

    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private final Gossiper peer = node("peer");
    private final Services services = Services.of(peer);
    private URI orders;
    private Path projects;

    @AfterEach
    void stop() throws Exception {
        for (final AutoCloseable last : started) {
            last.close();
        }
    }

    @ParameterizedTest(name = "the newest Spring: {0}")
    @ValueSource(booleans = {false, true})
    void shouldFollowAServiceThroughItsLifeWithEachClient(final boolean isNewest) throws Exception {
        projects = ConsumerBuild.built(isNewest);
        peer.start();
        final PrintingProcess caller = launch(
                "orders",
                "--gossip.zone=eu-1",
                "--spring.cloud.loadbalancer.configurations=zone-preference",
                "--spring.cloud.gateway.server.webflux.discovery.locator.enabled=true");
        final PrintingProcess billing = launch(
                "billing",
                "--management.server.port=0",
                "--management.server.address=127.0.0.1",
                "--management.endpoint.health.probes.enabled=true",
                "--management.endpoint.health.group.readiness.include=readinessState,billing");
        orders = uri(caller);
        assertTrue(peer.await(store -> !services.instances("orders").isEmpty(), TIMEOUT), caller::toString);
        assertEquals(404, get(orders.resolve(GATEWAY)).statusCode(), "the service is absent");

        followReadiness(billing);

        billing.kill();
        awaitNoInstance("the last instance was killed");

        serve("billing", "eu-2");
        awaitInstances(1, "billing");
        serve("near", "eu-1");
        awaitInstances(2, "near");
    }

    private void followReadiness(final PrintingProcess process) throws Exception {
        final URI billing = uri(process);
        process.await("warming up");
        assertEquals("spring", answer(billing.resolve("/invoice")));
        awaitNoInstance("the instance listens, but is warming up");

        answer(billing.resolve("/end-warm-up"));
        awaitInstances(1, "spring");
        assertTrue(peer.await(store -> !services.instances("billing").isEmpty(), TIMEOUT));
        final Instance offered = services.instances("billing").get(0);
        assertEquals(billing, offered.uri());
        final URI probe = URI.create(
                "http://127.0.0.1:" + offered.metadata().get("management.port") + "/actuator/health/readiness");
        assertEquals(200, get(probe).statusCode());

        answer(billing.resolve("/readiness/REFUSING_TRAFFIC"));
        awaitNoInstance("the last instance refuses traffic");
        answer(billing.resolve("/readiness/ACCEPTING_TRAFFIC"));
        awaitInstances(1, "spring");

        answer(billing.resolve("/status/DOWN"));
        assertEquals(503, get(probe).statusCode());
        awaitNoInstance("the readiness group is down");
        answer(billing.resolve("/status/UP"));
        awaitInstances(1, "spring");
    }

    private void awaitNoInstance(final String reason) throws Exception {
        awaitAnswer("/instances", "0");
        assertAnswers(FAILED, reason);
    }

    /** Only the gateway may lag behind the discovery client, because it has to rebuild its routes. */
    private void awaitInstances(final int count, final String answer) throws Exception {
        awaitAnswer("/instances", String.valueOf(count));
        awaitAnswer(GATEWAY, answer);
        assertAnswers(answer, "instances=" + count);
    }

    private void assertAnswers(final String expected, final String reason) throws Exception {
        for (final String client : CLIENTS) {
            for (int i = 0; i < CALLS; i++) {
                assertEquals(expected, answer(orders.resolve(client)), client + ": " + reason);
            }
        }
    }

    private void awaitAnswer(final String path, final String expected) throws Exception {
        final long startNs = System.nanoTime();
        while (!answer(orders.resolve(path)).equals(expected)) {
            assertTrue(System.nanoTime() - startNs < TIMEOUT.toNanos(), path + " does not answer " + expected);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }

    private String answer(final URI uri) throws IOException, InterruptedException {
        final HttpResponse<String> response = get(uri);
        return response.statusCode() == 200 ? response.body() : FAILED;
    }

    /**
     * Sends a request on a connection of its own. On a reused connection, the application's Reactor Netty server sometimes leaves a request
     * unanswered that closely follows an error response.
     */
    private static HttpResponse<String> get(final URI uri) throws IOException, InterruptedException {
        final HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        return http.send(HttpRequest.newBuilder(uri).timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofString());
    }

    private Gossiper node(final String id) {
        final Gossiper node = Gossiper.node(id)
                .transport("udp")
                .bind("127.0.0.1:0")
                .toleratedPause(Duration.ofSeconds(10))
                .build();
        started.push(node);
        return node;
    }

    /** Starts an instance of billing that answers with its node id. */
    private void serve(final String id, final String zone) throws IOException {
        final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/invoice", exchange -> {
            final byte[] body = id.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        started.push(() -> server.stop(0));
        final Gossiper node = node(id);
        node.start(peer.address());
        Services.of(node).zone(zone).offer("billing", server.getAddress().getPort());
    }

    private PrintingProcess launch(final String name, final String... properties) throws IOException {
        final Path target = projects.resolve("spring-cloud/target");
        final List<String> command =
                new ArrayList<>(List.of(JavaInstallation.current().launcher()));
        command.addAll(JavaInstallation.SHORT_LIVED);
        command.addAll(List.of(
                "-cp",
                target.resolve("consumer.jar") + File.pathSeparator + target.resolve("lib") + File.separator + "*",
                "cloud.CloudApplication",
                "--spring.application.name=" + name,
                "--spring.cloud.inetutils.ignored-interfaces=.*",
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--logging.level.root=error",
                // Many requests are meant to fail, and each would log a stack trace.
                "--logging.level.org.springframework.boot.autoconfigure.web.reactive.error=off",
                "--gossip.node-id=" + name,
                "--gossip.bind=127.0.0.1:0",
                "--gossip.seeds=" + peer.address(),
                "--gossip.expected-members=2",
                // Beside other tests, an application may not get the processor for seconds.
                "--gossip.tolerated-pause=10s"));
        command.addAll(List.of(properties));
        final PrintingProcess process = new PrintingProcess(
                name,
                FinishedProcess.withoutJvmOptions(new ProcessBuilder(command))
                        .redirectErrorStream(true)
                        .start(),
                line -> {},
                () -> {});
        process.begin();
        started.push(process::kill);
        return process;
    }

    private static URI uri(final PrintingProcess application) {
        application.await("webPort=");
        return URI.create(
                "http://127.0.0.1:" + application.printed("webPort=").get(0).replaceAll("\\D", ""));
    }
}

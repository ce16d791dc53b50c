package io.gossip.it.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipEvent;
import io.gossip.GossipStartConfiguration;
import io.gossip.Gossiper;
import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.PrintingProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A web application that adds the starter is a member, whichever Spring Boot it has, and brings its own Spring. */
@Timeout(value = 1_200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Order(1)
@Tag("long")
class SpringBootIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final NodeId SHOP = NodeId.of("shop");
    private static final Pattern ARTIFACT = Pattern.compile("^[| ] +[+\\\\| -]*([^: ]+:[^:]+):jar:.*$");

    private static final String BOTH_MEMBERS_UP = "gossip_members{cluster=\"default\",node=\"shop\",state=\"up\"} 2.0";
    private static final String SETTINGS_BEGIN = "```yaml\n";

    private final HttpClient http = HttpClient.newHttpClient();

    @BeforeAll
    static void build() throws IOException {
        final FinishedProcess build = ConsumerBuild.run();
        assertEquals(0, build.exitCode(), () -> build.output() + build.errors());
    }

    private static Path project(final String name) {
        return ConsumerBuild.DIRECTORY.resolve(name).resolve("target");
    }

    @Test
    void shouldTellItsHealthItsMetricsAndItsEventsAndSayGoodBye() throws Exception {
        assertMember(project("spring-boot-3"));
    }

    @Test
    void shouldDoTheSameWithSpringBoot4() throws Exception {
        assertMember(project("spring-boot-4"));
    }

    @Test
    @Tag("full")
    void shouldDoTheSameWithTheNewestSpringBoot() throws Exception {
        assertMember(ConsumerBuild.built(true).resolve("spring-boot-4/target"));
    }

    private void assertMember(final Path target) throws Exception {
        final BlockingQueue<GossipEvent> events = new LinkedBlockingQueue<>();
        try (Gossiper peer = Gossiper.builder()
                .nodeId("peer")
                .transport("udp")
                .membershipMode(MembershipMode.OPEN)
                .expectedMembers(2)
                .listener(events::add)
                .build()) {
            peer.start(GossipStartConfiguration.alone());
            final PrintingProcess shop = launch(target, peer.address());
            try {
                shop.await("joined peer");
                shop.await("now UP.");
                assertShown(ShopProcess.port(shop));
                loseAndFindQuorum(peer, shop);
                // A node begins to log one second after its start.
                shop.await("started, node=shop");
                events.clear();
            } finally {
                shop.terminate();
            }
            shop.await("served as UP");
            assertEquals(1, shop.printed(" left, node=shop address=").size(), shop::toString);
            assertTrue(peer.await(seen -> !seen.view().quorum().inQuorum(), PATIENCE));
            assertEquals(
                    List.of(GossipEvent.MemberLeft.class),
                    events.stream()
                            .map(GossipEvent::getClass)
                            .filter(Set.of(GossipEvent.MemberLeft.class, GossipEvent.MemberFailed.class)::contains)
                            .toList());
        }
    }

    private void assertShown(final int port) throws IOException, InterruptedException {
        awaitAnswer(port, "health", answer -> answer.statusCode() == 200);
        awaitAnswer(port, "prometheus", answer -> answer.body().contains(BOTH_MEMBERS_UP));
    }

    /** Repeats a request, because a node that misses a probe on a busy machine suspects its peer for a moment. */
    private void awaitAnswer(final int port, final String path, final Predicate<HttpResponse<String>> expected)
            throws IOException, InterruptedException {
        final long deadlineNs = System.nanoTime() + PATIENCE.toNanos();
        HttpResponse<String> answer = get(port, path);
        while (!expected.test(answer) && System.nanoTime() - deadlineNs < 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
            answer = get(port, path);
        }
        assertTrue(expected.test(answer), answer.body());
    }

    private void loseAndFindQuorum(final Gossiper peer, final PrintingProcess shop)
            throws IOException, InterruptedException {
        final NodeAddress address = peer.view().members().get(SHOP).address().orElseThrow();
        final HttpResponse<String> refused = forget(ShopProcess.port(shop), "peer");
        assertEquals(400, refused.statusCode());
        assertTrue(refused.body().contains("peer"), refused.body());
        peer.stop(PATIENCE);
        shop.await("now SUSPECT_NOT_IN_QUORUM.");
        final HttpResponse<String> forgotten = forget(ShopProcess.port(shop), "peer");
        assertEquals(200, forgotten.statusCode(), forgotten.body());
        assertTrue(forgotten.body().contains("\"inQuorum\":false"), forgotten.body());
        final HttpResponse<String> health = get(ShopProcess.port(shop), "health");
        assertEquals(503, health.statusCode());
        assertTrue(health.body().contains("\"gossip\":{"), health.body());
        assertTrue(health.body().contains("\"status\":\"OUT_OF_SERVICE\""), health.body());
        assertEquals(503, get(ShopProcess.port(shop), "health/readiness").statusCode());
        assertEquals(200, get(ShopProcess.port(shop), "health/liveness").statusCode(), "a restart would not help");
        peer.start(GossipStartConfiguration.seeds(address));
        assertTrue(peer.awaitStatus(NodeStatus.UP, PATIENCE));
    }

    private static PrintingProcess launch(final Path target, final NodeAddress seed) throws IOException {
        final ProcessBuilder command = new ProcessBuilder(
                JavaInstallation.current().launcher(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-jar",
                target.resolve("consumer.jar").toString(),
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--management.endpoints.web.exposure.include=health,prometheus,gossip",
                "--management.endpoint.gossip.access=unrestricted",
                "--management.endpoint.health.show-details=always",
                "--spring.config.additional-location=file:" + readinessOfTheDocs(),
                "--gossip.node-id=" + SHOP,
                "--gossip.bind=127.0.0.1:0",
                "--gossip.seeds=" + seed,
                "--gossip.expected-members=2");
        final PrintingProcess process = new PrintingProcess(
                SHOP.value(),
                FinishedProcess.withoutJvmOptions(command)
                        .redirectErrorStream(true)
                        .start(),
                line -> {},
                () -> {});
        process.begin();
        return process;
    }

    /** For applications that take no requests without a quorum. */
    private static Path readinessOfTheDocs() throws IOException {
        final String page = Files.readString(ConsumerBuild.ROOT.resolve("docs/spring-boot.md"));
        final int begin = page.lastIndexOf(SETTINGS_BEGIN) + SETTINGS_BEGIN.length();
        return Files.writeString(
                Path.of("target", "readiness.yaml").toAbsolutePath(),
                page.substring(begin, page.indexOf("```", begin)));
    }

    private HttpResponse<String> forget(final int port, final String member) throws IOException, InterruptedException {
        final URI uri = URI.create("http://127.0.0.1:" + port + "/actuator/gossip/" + member);
        return http.send(HttpRequest.newBuilder(uri).DELETE().build(), HttpResponse.BodyHandlers.ofString());
    }

    private HttpResponse<String> get(final int port, final String path) throws IOException, InterruptedException {
        final URI uri = URI.create("http://127.0.0.1:" + port + "/actuator/" + path);
        return http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"spring-boot-3", "spring-boot-4"})
    void shouldBringNothingOfSpringOrMicrometer(final String name) throws IOException {
        final Set<String> brought = Files.readAllLines(project(name).resolve("tree.txt")).stream()
                .dropWhile(line -> !line.startsWith("+- io.gossip:gossip-spring-boot-starter"))
                .skip(1)
                .takeWhile(line -> !line.startsWith("+-"))
                .flatMap(line -> ARTIFACT.matcher(line).results())
                .map((MatchResult artifact) -> artifact.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
        assertTrue(brought.contains("io.gossip:gossip-core"), brought::toString);
        brought.removeAll(Dependencies.OF_UDP);
        assertEquals(Set.of("io.gossip:gossip-micrometer"), brought);
    }
}

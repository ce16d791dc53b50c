package io.gossip.it.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipStartConfiguration;
import io.gossip.Gossiper;
import io.gossip.JoinResult;
import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The example does what its README says: three processes that share a cache lose no request, whatever happens to one of them. */
@Timeout(value = 1_200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Order(1)
@Tag("long")
@Tag("platform")
class ExampleIT {
    private static final List<String> NAMES = List.of("node-1", "node-2", "node-3");
    private static final String FOUND_BY = "found by ";

    @TempDir
    private Path folder;

    /** All of them, for as long as the test runs. */
    private final List<ExampleProcess> launched = new ArrayList<>();

    /** Those that clients know, by name. */
    private final Map<String, ExampleProcess> serving = new ConcurrentSkipListMap<>();

    @BeforeAll
    static void buildAndMakeAKey() throws IOException {
        final FinishedProcess build = ConsumerBuild.run();
        assertEquals(0, build.exitCode(), () -> build.output() + build.errors());
        final Path keys = ExampleProcess.PROJECT.resolve("keys");
        Files.deleteIfExists(keys);
        final FinishedProcess keygen = FinishedProcess.run(new ProcessBuilder(
                JavaInstallation.current().launcher(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                "io.gossip.cli.GossipCommand",
                "keygen",
                keys.toString()));
        assertEquals(0, keygen.exitCode(), keygen::toString);
    }

    @AfterEach
    void killAll() {
        launched.forEach(process -> process.output().kill());
    }

    /** Starts one that looks for others at some addresses. */
    private ExampleProcess launch(final String name, final List<NodeAddress> seeds) throws IOException {
        final Path file = folder.resolve(name);
        Files.write(file, seeds.stream().map(NodeAddress::toString).toList());
        final ExampleProcess process = ExampleProcess.launch(name, file);
        launched.add(process);
        return process;
    }

    /** Starts one, and has clients ask it when it is ready. Who is the next to leave must be known to it, too. */
    private void startAgain(final String name) throws IOException {
        final ExampleProcess process = launch(name, addresses());
        process.awaitReady();
        process.awaitMetric("gossip_members", "state", "up", NAMES.size());
        serving.put(name, process);
    }

    private Stream<ExampleProcess> running() {
        return serving.values().stream().filter(process -> process.output().isRunning());
    }

    private List<NodeAddress> addresses() {
        return running().map(ExampleProcess::address).toList();
    }

    private List<URI> servers() {
        return serving.values().stream().map(ExampleProcess::web).toList();
    }

    /** Waits until all who run say so. */
    private void awaitMembers(final String state, final int count) {
        running().forEach(process -> process.awaitMetric("gossip_members", "state", state, count));
    }

    /** The first one asks a stranger before it meets the others. */
    private void startAll() throws IOException {
        try (PacketRecorder recorder = new PacketRecorder()) {
            final ExampleProcess first = launch("node-1", List.of(recorder.address()));
            final List<NodeAddress> seeds = List.of(first.address());
            final List<String> packets = recorder.packets();
            assertFalse(packets.isEmpty());
            assertTrue(packets.stream().noneMatch(packet -> packet.contains("node-1") || packet.contains("factors")));

            Stream.of(first, launch("node-2", seeds), launch("node-3", seeds))
                    .forEach(process -> serving.put(process.name(), process));
        }
        awaitMembers("up", NAMES.size());
    }

    /** @return who has found the answer, as all say who run */
    private String finder(final int number) {
        final Set<String> answers = running()
                .map(process ->
                        ExampleProcess.get(process.web().resolve("/" + number)).body())
                .collect(Collectors.toSet());
        assertEquals(1, answers.size(), answers::toString);
        final String answer = answers.iterator().next();
        return answer.substring(answer.indexOf(FOUND_BY) + FOUND_BY.length()).strip();
    }

    /** Not even under the name of a member that is missing. */
    private void assertNobodyJoinsWithoutTheKey(final String name) {
        try (Gossiper stranger = Gossiper.builder()
                .nodeId(name)
                .clusterId("factors")
                .transport("udp")
                .membershipMode(MembershipMode.OPEN)
                .joinTime(Duration.ofSeconds(1))
                .build()) {
            final JoinResult result =
                    stranger.start(GossipStartConfiguration.seeds(addresses().toArray(NodeAddress[]::new)));
            assertEquals(Set.of(), result.contacted());
            running().forEach(process -> process.awaitMetric("gossip_problem", "code", "other-key", 1));
            awaitMembers("down", 1);
        }
    }

    @Test
    void shouldLoseNoRequestWhenOneIsKilledAndWhenEachIsRestarted() throws Exception {
        startAll();
        final Map<String, Integer> numbers = new TreeMap<>();
        for (int number = 2; number < 30; number++) {
            numbers.put(finder(number), number);
        }
        assertEquals(NAMES, List.copyOf(numbers.keySet()), "each has a share");

        try (RetryingClient client = new RetryingClient(this::servers)) {
            serving.get("node-2").output().kill();
            awaitMembers("down", 1);
            assertNotEquals("node-2", finder(numbers.get("node-2")));
            assertNobodyJoinsWithoutTheKey("node-2");
            startAgain("node-2");

            for (final String name : NAMES) {
                serving.get(name).output().terminate();
                running().forEach(process -> process.output().await("member left, node=" + name));
                startAgain(name);
            }
            client.assertAllAnswered();
        }
    }
}

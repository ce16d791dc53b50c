package io.gossip.gossiper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipKeys;
import io.gossip.GossipStartConfiguration;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.NodeAddress;
import io.gossip.NodeHealth;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.Question;
import io.gossip.StoreKey;
import io.gossip.Topic;
import io.gossip.duties.Duties;
import io.gossip.duties.FencedLock;
import io.gossip.jqwik.FreePorts;
import io.gossip.services.Services;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes the settings that need sockets or files, on nodes with journals. {@code RolloutSimulation} has the other settings. */
@Tag("long")
class RealRolloutIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final List<String> IDS = List.of("a", "b", "c");
    private static final StoreKey<String> STEP = StoreKey.utf8("step");
    private static final Question<String, String> ECHO = Question.utf8("echo");
    private static final UnaryOperator<GossiperBuilder> DEFAULTS = UnaryOperator.identity();

    private final Map<String, NodeAddress> addresses = new TreeMap<>();
    private final Map<String, Gossiper> nodes = new TreeMap<>();
    private final Map<String, Duties> duties = new TreeMap<>();
    private String transport = "udp";
    private int step;
    private long token;

    @TempDir
    Path directory;

    @AfterEach
    void stopAll() {
        List.copyOf(nodes.keySet()).forEach(this::stop);
    }

    @Test
    void shouldRollAddressesAndSeedsForwardAndBack() throws InterruptedException {
        rollForwardAndBack(node -> node.bind("127.0.0.1:0")
                .advertise("127.0.0.1")
                .seeds(nodes.values().iterator().next().address().toString()));
    }

    @Test
    void shouldRollNetworksAndGenerationsForwardAndBack() throws InterruptedException {
        rollForwardAndBack(node -> node.allowedNetworks("127.0.0.0/8").generation(System.currentTimeMillis()));
    }

    private void rollForwardAndBack(final UnaryOperator<GossiperBuilder> change) throws InterruptedException {
        startAll(DEFAULTS);
        for (final UnaryOperator<GossiperBuilder> settings : List.of(change, DEFAULTS)) {
            for (final String id : IDS) {
                stop(id);
                start(id, settings);
                assertWorking();
            }
        }
    }

    @Test
    void shouldRollAKeyFileForwardAndBack() throws IOException, InterruptedException {
        final Path keys =
                Files.writeString(Files.createTempFile(directory, "keys", ""), GossipKeys.newKey() + "\nplain\n");
        rollForwardAndBack(node -> node.keyFile(keys));
    }

    @ParameterizedTest
    @ValueSource(strings = {"udp", "aeron"})
    void shouldRollTransportOptionsForwardAndBack(final String name) throws InterruptedException {
        transport = name;
        rollForwardAndBack(
                node -> node.transportOption("idleTimeoutMs", "5000").transportOption("maxReliableLength", "1048576"));
    }

    @Test
    void shouldChangeTheTransportAndTheClusterIdWhenAllNodesRestartTogether() throws InterruptedException {
        startAll(DEFAULTS);
        stopAll();
        startAll(node -> node.transport("aeron").clusterId("shop").formerClusterId("default"));
        stopAll();
        startAll(node -> node.formerClusterId("shop"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"udp", "aeron"})
    void shouldNameTheSettingAndStayReadyWhenTheLongPacketsOfAMemberAreDropped(final String name) {
        transport = name;
        final Gossiper b = start("b", node -> node.transportOption("maxPacketLength", "1000"));
        final Gossiper c = start("c", DEFAULTS);

        await(() -> {
            c.messenger().tell(b.nodeId(), Topic.utf8("note"), "x".repeat(1_000));
            return b.health().ready() && reportsLongPackets(b);
        });

        assertFalse(reportsLongPackets(c));
    }

    @Test
    void shouldNotBlameTheSettingWhenAnUnknownSenderExceedsIt() throws IOException {
        final Gossiper b = start("b", DEFAULTS);
        start("c", DEFAULTS);
        final InetAddress loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
        try (DatagramSocket socket = new DatagramSocket(0, loopback)) {
            socket.send(new DatagramPacket(
                    new byte[2_000], 2_000, loopback, b.address().port()));
        }

        await(() -> b.counters().get("transport packets received over-long") == 1);

        Awaitility.await()
                .atMost(TIMEOUT)
                .during(Duration.ofSeconds(2))
                .failFast(() -> reportsLongPackets(b))
                .until(() -> b.health().ready());
    }

    @Test
    void shouldJoinAnotherClusterWhenStartedAgainWithItsSeed() {
        try (Gossiper old = withoutJournal("old");
                Gossiper moved = withoutJournal("moved");
                Gossiper other = withoutJournal("other")) {
            old.start();
            other.start();
            moved.start(old.address());
            await(() -> up(old).contains("moved"));
            assertTrue(moved.stop(TIMEOUT));

            moved.start(other.address());

            Awaitility.await()
                    .atMost(TIMEOUT)
                    .during(Duration.ofSeconds(3))
                    .until(() -> up(other).equals(List.of("moved", "other")));
            assertEquals(List.of("old"), up(old));
        }
    }

    @Test
    void shouldBlockASingleVoterWithAnotherListEvenIfItsWaitHasPassedWhileItsNodeWasStopped() {
        final Gossiper a = start("a", DEFAULTS);
        start("b", DEFAULTS);
        // Of two single voters whose nodes have both just started, either may be the one that waits.
        Awaitility.await()
                .atMost(TIMEOUT)
                .during(Duration.ofSeconds(4))
                .until(() -> a.health().ready());
        try (Gossiper stale = withoutJournal("stale");
                Duties ofStale = Duties.of(stale, "stale")) {
            await(() -> !ofStale.isVoterStarting());
            stale.start(a.address());
            await(ofStale::isVoterStarting);

            stale.stop();

            Awaitility.await().atMost(TIMEOUT).during(Duration.ofSeconds(5)).until(ofStale::isVoterStarting);
        }
    }

    private Gossiper withoutJournal(final String id) {
        return Gossiper.node(id).transport(transport).toleratedPause(TIMEOUT).build();
    }

    private static List<String> up(final Gossiper node) {
        return node.view().members().values().stream()
                .filter(member -> member.status() == NodeStatus.UP)
                .map(member -> member.id().value())
                .sorted()
                .toList();
    }

    private static boolean reportsLongPackets(final Gossiper node) {
        return node.health().problems().stream()
                .map(NodeHealth.Problem::fact)
                .anyMatch(fact -> fact.contains("maxPacketLength"));
    }

    private void startAll(final UnaryOperator<GossiperBuilder> settings) throws InterruptedException {
        IDS.forEach(id -> start(id, settings));
        assertWorking();
    }

    private Gossiper start(final String id, final UnaryOperator<GossiperBuilder> settings) {
        final Gossiper node = settings.apply(Gossiper.node(id)
                        .transport(transport)
                        .bind(addresses.computeIfAbsent(id, any -> new NodeAddress("127.0.0.1", FreePorts.next())))
                        .expectedMembers(IDS.size())
                        .toleratedPause(TIMEOUT)
                        .joinTime(Duration.ZERO)
                        .dutyTime(Duration.ofSeconds(1))
                        .durableDirectory(directory.resolve(id)))
                .build();
        final NodeAddress[] seeds =
                nodes.values().stream().map(Gossiper::address).toArray(NodeAddress[]::new);
        nodes.put(id, node);
        assertEquals(step > 0, node.value(node.nodeId(), STEP).isPresent(), "the journal has the last write");
        duties.put(id, Duties.of(node, "a"));
        Services.of(node).drainTime(Duration.ZERO).offer("billing", 80);
        node.messenger().answer(ECHO, asked -> asked.answer(asked.value()));
        node.start(GossipStartConfiguration.seeds(seeds));
        return node;
    }

    private void stop(final String id) {
        duties.remove(id).close();
        nodes.remove(id).close();
    }

    private void assertWorking() throws InterruptedException {
        step++;
        final String value = step + "x".repeat(5_000);
        nodes.values().forEach(node -> node.updateSelf(STEP, value));
        for (final Gossiper node : nodes.values()) {
            await(() -> node.health().ready()
                    && Collections.frequency(node.values(STEP).values(), value) == IDS.size()
                    && Services.of(node).instances("billing").size() == IDS.size());
        }
        for (final String id : IDS) {
            IDS.forEach(peer -> assertEquals(
                    value,
                    nodes.get(id)
                            .messenger()
                            .ask(NodeId.of(peer), ECHO, value, TIMEOUT)
                            .join()));
            try (FencedLock lock = duties.get(id)
                    .lock("job", TIMEOUT)
                    .tryAcquire(TIMEOUT)
                    .lock()
                    .orElseThrow()) {
                assertTrue(lock.fencingToken() > token);
                token = lock.fencingToken();
            }
        }
    }

    private static void await(final Callable<Boolean> condition) {
        Awaitility.await().pollInterval(Duration.ofMillis(20)).atMost(TIMEOUT).until(condition);
    }
}

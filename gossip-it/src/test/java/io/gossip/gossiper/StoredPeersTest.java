package io.gossip.gossiper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.AgentMode;
import io.gossip.GossipStartConfiguration;
import io.gossip.Gossiper;
import io.gossip.GossiperConfiguration;
import io.gossip.NodeAddress;
import io.gossip.core.shell.NodeGossiper;
import io.gossip.core.shell.system.Surroundings;
import io.gossip.jqwik.FreePorts;
import io.gossip.spi.GossiperResources;
import io.gossip.spi.NodeOperations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The addresses in a journal reunite a cluster, and do not lead into another one. The nodes use real sockets and one manual clock. */
@Timeout(120)
@ExtendWith(UdpByDefault.class)
@Tag("long")
class StoredPeersTest {
    private final SplittableRandom random = new SplittableRandom(1);
    private final AtomicLong clockNs = new AtomicLong();
    private final Map<String, Gossiper> running = new TreeMap<>();
    private final Map<String, String> addresses = new HashMap<>();

    @TempDir
    private Path root;

    @AfterEach
    void closeAll() {
        running.values().forEach(Gossiper::close);
        running.clear();
    }

    private Gossiper start(final String id, final String... seeds) {
        final GossiperConfiguration configuration;
        try (Gossiper model = Gossiper.node(id)
                .clusterId("shop")
                .bind(addresses.computeIfAbsent(id, any -> "127.0.0.1:" + FreePorts.next()))
                .agentMode(AgentMode.INVOKER)
                .joinTime(Duration.ZERO)
                .durableDirectory(root.resolve(id))
                .build()) {
            configuration = model.configuration();
        }
        final Gossiper node = new NodeGossiper(
                configuration,
                new GossiperResources(Optional.empty(), Optional.empty()),
                NodeOperations.none().withToleratedPause(Duration.ofSeconds(10)),
                new Surroundings(clockNs::get, System::currentTimeMillis, nowNs -> 0, random::split));
        running.put(id, node);
        node.start(GossipStartConfiguration.seeds(Stream.of(seeds)
                .map(seed -> NodeAddress.parse(addresses.get(seed)))
                .toArray(NodeAddress[]::new)));
        return node;
    }

    private void run(final int seconds) {
        for (int i = 0; i < 100 * seconds; i++) {
            step();
        }
    }

    private void step() {
        clockNs.addAndGet(10_000_000);
        running.values().forEach(Gossiper::doWork);
    }

    /** Another thread drives the leaving node, while this one drives its peers and the clock. */
    private boolean leave(final String id) {
        try (Gossiper leaver = running.remove(id)) {
            final CompletableFuture<Boolean> result =
                    CompletableFuture.supplyAsync(() -> leaver.stop(Duration.ofSeconds(2)));
            while (!result.isDone()) {
                step();
                LockSupport.parkNanos(10_000_000);
            }
            return result.join();
        }
    }

    private void awaitOneCluster() {
        for (int seconds = 0; !running.values().stream().allMatch(this::seesAll); seconds++) {
            assertTrue(seconds < 600, "the nodes have not found each other");
            run(1);
        }
    }

    private boolean seesAll(final Gossiper node) {
        return node.awaitRecords(Duration.ZERO)
                && node.localState()
                        .keySet()
                        .containsAll(
                                running.values().stream().map(Gossiper::nodeId).toList());
    }

    private void startCluster() {
        start("a");
        start("b", "a");
        start("c", "a");
        awaitOneCluster();
    }

    private void assertStrangerStaysAloneAtTheAddressOf(final String former) {
        run(5);
        addresses.put("stranger", addresses.get(former));
        final Gossiper stranger = start("stranger");
        run(90);
        assertEquals(List.of(stranger.nodeId()), stranger.view().up());
    }

    @Test
    void shouldNotJoinAStrangerWhenTheMemberHasLeft() {
        startCluster();
        running.remove("b").close();
        start("b");
        awaitOneCluster();
        leave("c");
        run(1);
        assertEquals(1, running.get("b").counters().get("members left"));
        assertStrangerStaysAloneAtTheAddressOf("c");
    }

    @Test
    void shouldNotJoinAStrangerWhenTheMemberHasNotReturned() {
        startCluster();
        closeAll();
        start("a");
        start("b");
        awaitOneCluster();
        assertStrangerStaysAloneAtTheAddressOf("c");
    }

    /** The last node has lost its journal, so the others must find it long after their own join. */
    @ParameterizedTest
    @ValueSource(strings = {"abc", "cba", "cab"})
    void shouldReuniteWithoutSeedsWhenAllRestart(final String order) throws IOException {
        startCluster();
        closeAll();
        final Gossiper first = start(order.substring(0, 1));
        run(30);
        assertFalse(first.awaitRecords(Duration.ZERO), "the stored addresses count as seeds");
        start(order.substring(1, 2));
        awaitOneCluster();
        run(60);
        Files.move(root.resolve(order.substring(2)), root.resolve("lost"));
        start(order.substring(2));
        awaitOneCluster();
    }

    /** The second half has lost its journals, so the first one must find it after its own join. */
    @Test
    void shouldReuniteWhenTheMembersHaveExchangedTheirAddresses() {
        startCluster();
        start("d", "a");
        awaitOneCluster();
        closeAll();
        addresses.put("a", addresses.put("b", addresses.get("a")));
        addresses.put("c", addresses.put("d", addresses.get("c")));
        start("a");
        start("b", "a");
        awaitOneCluster();
        run(5);
        List.of("c", "d").forEach(this::deleteJournal);
        start("c");
        start("d", "c");
        awaitOneCluster();
    }

    private void deleteJournal(final String id) {
        assertTrue(root.resolve(id).resolve("gossip.journal").toFile().delete());
    }

    @Test
    void shouldNotConfirmAStopWhenNoStoredAddressHasAnswered() {
        startCluster();
        closeAll();
        start("a");
        run(1);
        assertFalse(leave("a"));
    }

    private void startPair() {
        start("a");
        start("b", "a");
        awaitOneCluster();
    }

    private void restartWithoutSeeds(final String id) {
        running.remove(id).close();
        start(id);
    }

    @Test
    void shouldFindAHubThatHasLeftAndRestartedButNoStrangerInItsPlace() {
        startPair();
        restartWithoutSeeds("b");
        awaitOneCluster();
        leave("a");
        assertStrangerStaysAloneAtTheAddressOf("a");
        running.remove("stranger").close();

        deleteJournal("a");
        start("a");

        awaitOneCluster();
    }

    @Test
    void shouldConfirmEachStopWhenAllStoredPeersHaveLeftUntilOneReturns() {
        startPair();
        running.get("a").durable().join();
        assertTrue(leave("b"));
        for (int run = 0; run < 3; run++) {
            assertTrue(leave("a"), "run=" + run);
            start("a");
            run(1);
        }

        deleteJournal("b");
        start("b");
        awaitOneCluster();
        closeAll();
        start("a");
        assertFalse(leave("a"));
    }

    @Test
    void shouldNotConfirmAStopWhenASeedIsSilentAlthoughItHadLeft() {
        startPair();
        running.get("b").durable().join();
        assertTrue(leave("a"));
        closeAll();
        start("b", "a");
        assertFalse(leave("b"));
    }
}

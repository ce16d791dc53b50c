package io.gossip.testkit.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.KeyPrefix;
import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the statements of docs/shared-values.md. */
class SharedValuesTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Map<String, Application> running = new TreeMap<>();
    private VirtualCluster cluster;
    private final Map<String, Integer> slots = new TreeMap<>();

    private record Application(VirtualNode host, MergedMap<Setting> settings, SharedCounter counter) {
        void set(final String text) {
            settings.update("limit", current -> Setting.after(current, host.epochMs(), text));
        }

        String state() {
            return settings.get("limit").map(Setting::text).orElse("none") + " " + counter.total();
        }
    }

    private void start(final int nodes, final long seed, final double loss) {
        cluster = VirtualCluster.builder()
                .failOnListenerError()
                .nodes(nodes)
                .seed(seed)
                .link(LinkModel.lan().withLoss(loss))
                .start();
        cluster.nodes().forEach(this::boot);
        cluster.await("all see all", cluster.views()::allSeeTheLive, TIMEOUT);
    }

    private void boot(final VirtualNode host) {
        running.put(
                host.id().value(),
                new Application(
                        host,
                        new MergedMap<>(host.gossiper(), KeyPrefix.of("setting/", Setting.CODEC), Setting::merge),
                        new SharedCounter(
                                host.gossiper(),
                                "orders",
                                slots.computeIfAbsent(host.id().value().replace("new-", ""), id -> slots.size()))));
    }

    private void restart(final String id) {
        cluster.restart(id);
        boot(cluster.node(id));
    }

    private void awaitEverywhere(final String state) {
        cluster.await(
                state,
                () -> running.values().stream()
                        .allMatch(application -> application.state().equals(state)),
                TIMEOUT);
    }

    @Test
    @Tag("long")
    void shouldRunAsThePageShows() {
        start(3, 1, 0);
        final Gossiper node = cluster.add("new").gossiper();

        MergedMap<Setting> settings = new MergedMap<>(node, KeyPrefix.of("setting/", Setting.CODEC), Setting::merge);
        settings.update("limit", current -> Setting.after(current, System.currentTimeMillis(), "200"));
        String limit = settings.get("limit").map(Setting::text).orElse("100");

        final boolean isCopied = settings.handOver(Duration.ofSeconds(10));
        node.stop();

        assertEquals("200", limit);
        assertTrue(isCopied);
        awaitEverywhere("200 0");
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 100);
    }

    /** Each process writes just before it stops, and its successor counts as soon as it has the members' records. */
    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("long")
    void shouldKeepBothValuesThroughARolloutWithLoss(final long seed) {
        start(4, seed, 0.05);
        running.get("n0").set("200");
        for (final String id : List.copyOf(running.keySet())) {
            final Application old = running.remove(id);
            old.counter.increment();
            assertTrue(old.settings.handOver(TIMEOUT) && old.counter.handOver(TIMEOUT));
            old.host.gossiper().stop();
            final String next = seed % 2 == 0 ? id : "new-" + id;
            final List<NodeAddress> seeds =
                    running.values().stream().map(peer -> peer.host.address()).toList();
            if (next.equals(id)) {
                restart(id);
            } else {
                boot(cluster.add(next));
            }

            final CompletableFuture<?> joined = cluster.node(next).gossiper().joinAsync(seeds);
            cluster.await("joined", joined::isDone, TIMEOUT);
            assertTrue(cluster.node(next).gossiper().awaitRecords(TIMEOUT));
            running.get(next).counter.increment();
        }
        awaitEverywhere("200 8");
    }

    @Test
    @Tag("long")
    void shouldAgreeAfterConcurrentBurstsAndTellJoiners() {
        start(3, 1, 0.05);
        for (int i = 0; i < 1_000; i++) {
            running.forEach((id, application) -> {
                application.set(id);
                application.counter.increment();
            });
        }
        cluster.run(Duration.ofSeconds(5));
        final String agreed = running.get("n0").state();
        assertTrue(agreed.matches("n[0-2] 3000"), agreed);
        cluster.crash("n2");
        restart("n2");
        boot(cluster.add("late"));
        awaitEverywhere(agreed);
    }

    @Test
    void shouldKeepTheLaterSettingAndAllCountsWhenAPartitionHeals() {
        start(3, 1, 0.05);
        cluster.partition("n0");
        running.get("n1").set("200");
        cluster.run(Duration.ofMinutes(5));
        running.get("n0").set("100");
        running.values().forEach(application -> application.counter.increment());
        assertEquals("100 1", running.get("n0").state());
        assertFalse(running.get("n0").settings.handOver(TIMEOUT));
        cluster.heal();
        awaitEverywhere("100 3");
    }

    @Test
    void shouldOverwriteAndDeleteWhenTheClockIsBehind() {
        start(3, 1, 0);
        cluster.stepClock("n1", Duration.ofDays(-1));
        running.get("n0").set("200");
        awaitEverywhere("200 0");
        running.get("n1").set("");
        awaitEverywhere(" 0");
    }

    @Test
    void shouldNotConfirmAHandOverAfterTheLeaveOrOnTheLastMember() {
        start(2, 1, 0);
        running.values().forEach(application -> application.counter.increment());
        awaitEverywhere("none 2");
        final Application left = running.get("n1");
        left.host.gossiper().stop();
        left.counter.increment();
        assertFalse(left.counter.handOver(TIMEOUT));
        assertFalse(running.get("n0").counter.handOver(TIMEOUT));
    }

    @Test
    void shouldReadAValueThatThisNodeHasNotRepublished() {
        cluster = VirtualCluster.builder()
                .failOnListenerError()
                .nodes(3)
                .membershipMode(MembershipMode.MANAGED)
                .onlookers("n2")
                .start();
        boot(cluster.node("n0"));
        boot(cluster.node("n2"));
        running.get("n0").set("200");
        awaitEverywhere("200 0");
        assertTrue(cluster.node("n1").gossiper().awaitRecords(TIMEOUT));
        cluster.run(Duration.ofSeconds(1));
        boot(cluster.node("n1"));
        assertEquals("200 0", running.get("n1").state());
    }

    @Test
    @Tag("long")
    void shouldKeepOneKeyForEachSlotThroughManyRollouts() {
        start(6, 1, 0);
        for (int i = 0; i < 6 * 20; i++) {
            final String id = "n" + i % 6;
            assertTrue(running.get(id).counter.handOver(TIMEOUT));
            cluster.node(id).gossiper().stop();
            restart(id);
            cluster.await("joined", cluster.views()::allSeeTheLive, TIMEOUT);
            assertTrue(cluster.node(id).gossiper().awaitRecords(TIMEOUT));
            running.get(id).counter.increment();
        }
        awaitEverywhere("none 120");
        assertEquals(
                6,
                cluster.node("n0").store().storeKeys().stream()
                        .filter(key -> key.startsWith("counter/"))
                        .count());
    }

    @Test
    void shouldLoseOnlyTheCountsThatPrecedeTheRecords() {
        start(3, 1, 0);
        running.get("n2").counter.increment();
        awaitEverywhere("none 1");
        cluster.crash("n2");
        restart("n2");
        running.get("n2").counter.increment();
        assertTrue(cluster.node("n2").gossiper().awaitRecords(TIMEOUT));
        running.get("n2").counter.increment();
        awaitEverywhere("none 2");
    }

    @Test
    void shouldKeepCountersApartWhenOneNameExtendsTheOther() {
        start(1, 1, 0);
        new SharedCounter(cluster.node("n0").gossiper(), "orders/eu", 0).increment();
        assertEquals(0, running.get("n0").counter.total());
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"10, 20", "100, 1900"})
    void shouldCostWhatThePageSays(final int nodes, final double kilobytes) {
        start(nodes, 1, 0);
        cluster.run(Duration.ofSeconds(20));
        final long idle = bytesInFiveSeconds();
        running.get("n0").set("200");
        assertEquals(kilobytes, (bytesInFiveSeconds() - idle) / 1_000.0, kilobytes / 4);
        running.values().forEach(application -> assertEquals("200 0", application.state()));
    }

    private long bytesInFiveSeconds() {
        final LongSupplier sent = () -> Stream.of(Lane.values())
                .mapToLong(lane -> cluster.totalTraffic(lane).bytesSent())
                .sum();
        final long before = sent.getAsLong();
        cluster.run(Duration.ofSeconds(5));
        return sent.getAsLong() - before;
    }
}

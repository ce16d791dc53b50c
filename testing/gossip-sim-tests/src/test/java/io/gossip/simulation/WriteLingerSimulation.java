package io.gossip.simulation;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipIntervals;
import io.gossip.Gossiper;
import io.gossip.InvalidValueException;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.Topic;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import io.gossip.spi.duty.DutyRecord;
import io.gossip.spi.service.ServiceRecord;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Small writes wait at a collector. The gossip rounds are so rare here that anti-entropy cannot stand in for a broadcast. */
class WriteLingerSimulation {
    private static final Duration LINGER = ofMillis(200);
    private static final Duration PROMPT = ofMillis(5);
    private static final StoreKey<Long> KEY = StoreKey.int64("key");
    private static final StoreKey<Long> OTHER = StoreKey.int64("other");

    private final VirtualCluster cluster = VirtualCluster.builder()
            .nodes(6)
            .writeLinger(LINGER)
            .intervals(GossipIntervals.lan().withTick(ofHours(1)))
            .link(LinkModel.fixed(ofNanos(200_000)))
            .checkInterval(ofMillis(1))
            .start();
    private String collector = "";
    private List<String> others = List.of();
    private String writer = "";

    /** The collector is the only member that has the writes of all others at once. */
    @BeforeEach
    void findCollector() {
        cluster.nodes().forEach(node -> node.store().updateSelf(OTHER, 0L));
        cluster.run(ofSeconds(40));
        cluster.nodes().forEach(node -> node.store().updateSelf(KEY, 0L));
        cluster.run(PROMPT);
        final Map<Boolean, List<String>> byRole = cluster.nodes().stream()
                .map(node -> node.id().value())
                .collect(Collectors.partitioningBy(
                        id -> cluster.node(id).store().values(KEY).size() > 1));
        assertEquals(1, byRole.get(true).size());
        collector = byRole.get(true).get(0);
        others = byRole.get(false);
        writer = others.get(0);
        cluster.run(ofSeconds(2));
    }

    private long awaitWrite(final String owner, final StoreKey<Long> key, final long value, final Duration timeout) {
        return cluster.await(
                        "the write arrives",
                        () -> others.stream()
                                .allMatch(id -> cluster.node(id)
                                        .store()
                                        .value(NodeId.of(owner), key)
                                        .equals(Optional.of(value))),
                        timeout)
                .toMillis();
    }

    private long sum(final NodeCounter counter) {
        return cluster.nodes().stream()
                .mapToLong(node -> node.node().counters().value(counter))
                .sum();
    }

    /** The owner is in turn the collector, a relay and a leaf. */
    @Test
    void shouldBroadcastSeveralKeysOnceWhenTheFirstHasWaitedForTheLinger() {
        LongStream.rangeClosed(1, 18).forEach(value -> writeTwoKeys("n" + value % 6, value));
    }

    private void writeTwoKeys(final String owner, final long value) {
        final long pulls = sum(NodeCounter.PULLS);
        final long duplicates = sum(NodeCounter.CHUNKS_KNOWN);
        cluster.write(owner, KEY, value);
        cluster.run(LINGER.minusMillis(50));
        cluster.write(owner, OTHER, value);

        assertEquals(52, (double) awaitWrite(owner, OTHER, value, LINGER), 2);
        cluster.run(ofSeconds(1));
        assertEquals(pulls, sum(NodeCounter.PULLS));
        assertTrue(sum(NodeCounter.CHUNKS_KNOWN) - duplicates <= 1, "only the owner receives a known write");
    }

    static Stream<Named<Consumer<VirtualNode>>> urgentCalls() {
        return Stream.of(
                Named.of("event", node -> node.messenger().publish(Topic.int64("topic"), 1L)),
                Named.of("spread", node -> node.messenger().spread(ofSeconds(1))),
                Named.of("lease", node -> node.store().updateSelf(StoreKey.utf8(DutyRecord.KEY.name()), "")),
                Named.of("service", node -> node.store().updateSelf(StoreKey.utf8(ServiceRecord.PREFIX + "a"), "")),
                Named.of("long value", node -> node.store().updateSelf(StoreKey.bytes("long"), new byte[800])));
    }

    @ParameterizedTest
    @MethodSource("urgentCalls")
    void shouldTakeEarlierWritesAlongWhenSomethingMustNotWait(final Consumer<VirtualNode> call) {
        final long pulls = sum(NodeCounter.PULLS);
        cluster.write(writer, KEY, 1L);
        cluster.run(LINGER.minusMillis(50));

        call.accept(cluster.node(writer));

        awaitWrite(writer, KEY, 1, PROMPT);
        assertEquals(pulls, sum(NodeCounter.PULLS));
    }

    @Test
    void shouldLingerAgainAfterAWriteThatWasSpread() {
        cluster.write(writer, KEY, 1L);
        cluster.node(writer).messenger().spread(ofSeconds(1));
        awaitWrite(writer, KEY, 1, PROMPT);
        cluster.run(ofSeconds(1));

        cluster.write(writer, KEY, 2L);
        assertTrue(awaitWrite(writer, KEY, 2, LINGER.plus(PROMPT)) >= LINGER.toMillis());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotWaitDuringALeave(final boolean isCollector) {
        cluster.write(writer, KEY, 1L);
        cluster.run(PROMPT);
        cluster.leave(isCollector ? collector : writer);

        awaitWrite(writer, KEY, 1, PROMPT);
    }

    @Test
    void shouldBroadcastByItselfForAWhileWhenTheCollectorKeepsAWrite() {
        cluster.write(writer, KEY, 1L);
        cluster.run(PROMPT);
        cluster.pause(collector);
        awaitWrite(writer, KEY, 1, LINGER.plusMillis(120));
        assertEquals(NodeStatus.UP, Clusters.shown(cluster, writer, collector));

        cluster.write(writer, KEY, 2L);
        awaitWrite(writer, KEY, 2, PROMPT);

        cluster.run(ofSeconds(5));
        cluster.write(writer, KEY, 3L);
        assertTrue(awaitWrite(writer, KEY, 3, LINGER.plus(PROMPT)) >= LINGER.toMillis());
    }

    @Test
    void shouldBroadcastByItselfWhenTheCollectorIsSilent() {
        cluster.pause(collector);
        cluster.write(writer, KEY, 1L);

        cluster.run(ofMillis(100));
        assertEquals(
                1,
                others.stream()
                        .filter(id -> cluster.node(id).store().values(KEY).containsValue(1L))
                        .count());
        awaitWrite(writer, KEY, 1, LINGER.plusMillis(20));
    }

    @Test
    void shouldNotWaitAtARemoteMember() {
        cluster.link(collector, LinkModel.fixed(ofMillis(30)));
        cluster.run(ofMinutes(2));
        cluster.write(writer, KEY, 1L);

        awaitWrite(writer, KEY, 1, LINGER.plus(PROMPT));
    }

    @Test
    void shouldNotLingerDuringASeries() {
        for (long i = 0; i < 200; i++) {
            final StoreKey<Long> key = StoreKey.int64("series-" + i);
            cluster.write(writer, key, i);
            cluster.run(ofMillis(1));
            if (i > 100) {
                awaitWrite(writer, key, i, PROMPT);
            }
        }
    }

    @Test
    void shouldNotLingerInTheFirstRecordOfAGeneration() {
        cluster.add("joiner");
        cluster.run(ofSeconds(40));
        cluster.write("joiner", KEY, 1L);

        awaitWrite("joiner", KEY, 1, PROMPT);
    }

    /** The owner is always ahead of the version that returns to it. */
    @Test
    void shouldBroadcastAFrequentlyOverwrittenKeyOnceForEachLinger() {
        final Set<Long> seen = new HashSet<>();
        for (long i = 1; i <= 2_000; i++) {
            cluster.write(writer, KEY, i);
            cluster.run(ofNanos(300_000));
            cluster.node(others.get(1)).store().value(NodeId.of(writer), KEY).ifPresent(seen::add);
        }

        assertEquals(3, seen.size());
    }

    @Test
    void shouldRefuseALingerOutsideItsRange() {
        for (final Duration linger : List.of(ofMillis(-1), ofMillis(1_001))) {
            final String message = assertThrows(
                            InvalidValueException.class,
                            () -> Gossiper.builder().writeLinger(linger))
                    .getMessage();
            assertTrue(message.contains("writeLinger"), message);
        }
    }
}

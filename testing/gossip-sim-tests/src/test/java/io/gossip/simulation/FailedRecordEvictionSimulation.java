package io.gossip.simulation;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipEvent;
import io.gossip.KeyPrefix;
import io.gossip.MembershipMode;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.StoreLimits;
import io.gossip.Topic;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.store.DirectMemoryFaults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When the records of failed members give way to that of a live one. Sizes are in kilobytes. */
@Tag("long")
class FailedRecordEvictionSimulation {
    private static final KeyPrefix<byte[]> PARTS = KeyPrefix.bytes("part/");
    private static final Duration COUNTS_FOR = ofMinutes(2);

    private StoreLimits limits =
            StoreLimits.defaults().withMaxKeysPerOwner(10_000).withMaxValueLength(500_000);
    private VirtualCluster cluster;
    private VirtualNode reader;
    private boolean isShort;

    private void start(final int maxMemory) {
        start(maxMemory, MembershipMode.OPEN);
    }

    /** Only the reader and its peer have the limit. */
    private void start(final int maxMemory, final MembershipMode mode) {
        limits = limits.withMaxMemory(1_000L * maxMemory);
        cluster = VirtualCluster.builder()
                .nodes("reader", "peer")
                .seed(1)
                .membershipMode(mode)
                .seedNodes(2)
                .forgetFailedAfter(COUNTS_FOR)
                .configure(node -> node.limits(limits))
                .start();
        limits = limits.withMaxMemory(StoreLimits.defaults().maxMemory());
        reader = cluster.node("reader");
        DirectMemoryFaults.inject(reader, () -> isShort);
    }

    private void add(final String id, final int size) {
        write(cluster.add(id), size);
        cluster.run(ofSeconds(3));
    }

    private static void write(final VirtualNode node, final int size) {
        node.store()
                .updateSelf(batch -> IntStream.range(0, size)
                        .forEach(i -> batch.put(PARTS.key(Integer.toString(i)), new byte[1_000])));
    }

    private void addDead(final int count, final int size) {
        for (int i = 0; i < count; i++) {
            add("dead" + i, size);
            cluster.crash("dead" + i);
            cluster.run(ofSeconds(3));
        }
        assertEquals(count, heldDead().size());
    }

    private boolean holds(final String owner) {
        return reader.store().value(NodeId.of(owner), PARTS.key("0")).isPresent();
    }

    private List<Integer> heldDead() {
        return IntStream.range(0, 100).filter(i -> holds("dead" + i)).boxed().toList();
    }

    /** Adds live members until the reader refuses one, and returns its id. Each has a single value, so that every attempt needs the same memory. */
    private String fill(final int size) {
        for (int i = 0; ; i++) {
            cluster.add("live" + i).store().updateSelf(PARTS.key("0"), new byte[1_000 * size]);
            cluster.run(ofSeconds(3));
            if (!holds("live" + i)) {
                return "live" + i;
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"9, 40", "4, 100", "4, 300"})
    void shouldHoldAllLivePodsOnEveryNodeAfterRolloutsByKills(final int pods, final int size) {
        start(3 * pods * size * 1_066 / 1_000);
        limits = reader.node().config().limits();
        for (int i = 0; i < 4 * pods; i++) {
            if (i >= pods) {
                cluster.crash("pod" + (i - pods));
            }
            add("pod" + i, size);
        }
        cluster.run(COUNTS_FOR.plusSeconds(10));
        cluster.nodes().stream()
                .filter(VirtualNode::isLive)
                .forEach(node ->
                        assertEquals(pods, node.store().values(PARTS.key("0")).size(), node.id()::value));
    }

    @Test
    void shouldKeepMembersThatCountAndLoadTheRecordSoonAfterOneIsForgotten() {
        start(2_000);
        addDead(2, 400);
        final String refused = fill(200);
        cluster.run(ofSeconds(60));
        assertFalse(holds(refused));
        assertEquals(List.of(0, 1), heldDead());

        assertTrue(reader.gossiper().forget(NodeId.of("dead1")));
        cluster.await("the record", () -> holds(refused), ofSeconds(2));
        assertEquals(List.of(0), heldDead());
    }

    @ParameterizedTest
    @CsvSource({"5, 220", "8, 200", "12, 180"})
    void shouldLoadALiveRecordWhenDownloadsOfFailedMembersFillTheMemory(final int count, final int size) {
        start(100_000);
        addDead(count, size);
        IntStream.range(0, count).forEach(i -> assertTrue(reader.gossiper().forget(NodeId.of("dead" + i))));
        limits = limits.withMaxMemory(1 << 20);
        reader = cluster.add("small");
        cluster.run(Duration.ofMillis(250));

        write(cluster.node("peer"), size);

        cluster.await("the record", () -> holds("peer"), ofSeconds(20));
    }

    /** The abandoned downloads pass through blocks of medium size, whose memory must not stay in shared segments. */
    @Test
    void shouldLoadLiveRecordsInTurnAfterDownloadsOfFailedMembersUnderALowLimit() {
        for (final long seed : Seeds.dear(20)) {
            limits = StoreLimits.defaults();
            cluster = VirtualCluster.builder()
                    .nodes(3)
                    .seed(seed)
                    .configure(node -> node.limits(limits))
                    .start();
            IntStream.range(0, 10).forEach(i -> addAndForget("dead" + i, 22, () -> cluster.run(ofSeconds(2))));
            limits = limits.withMaxMemory(1 << 20);
            reader = cluster.add("reader");
            limits = StoreLimits.defaults();
            cluster.run(ofSeconds(5));

            for (final String id : List.of("live0", "live1", "live2")) {
                addAndForget(id, 26, () -> cluster.await("the record, seed=" + seed, () -> holds(id), ofMinutes(1)));
            }
        }
    }

    /** Adds a member with values of 10 kB, and kills and forgets it after the action. */
    private void addAndForget(final String id, final int values, final Runnable action) {
        cluster.add(id);
        cluster.run(ofSeconds(1));
        for (int i = values - 1; i >= 0; i--) {
            cluster.write(id, PARTS.key(Integer.toString(i)), new byte[10_000]);
        }
        action.run();
        cluster.crash(id);
        cluster.run(ofSeconds(8));
        assertTrue(cluster.node("n0").gossiper().forget(NodeId.of(id)));
    }

    @Test
    void shouldKeepADeclaredMemberUntilItIsRemoved() {
        start(2_000, MembershipMode.MANAGED);
        final Set<NodeId> members = new HashSet<>(Set.of(reader.id(), NodeId.of("dead0")));
        IntStream.range(0, 20).forEach(i -> members.add(NodeId.of("live" + i)));
        reader.node().declarations().declareMembers(members);
        addDead(1, 700);
        cluster.run(COUNTS_FOR);
        final String refused = fill(200);
        assertTrue(holds("dead0"));

        reader.gossiper().removeNode(NodeId.of("dead0"));
        cluster.await("the record", () -> holds(refused), ofSeconds(2));
    }

    @Test
    void shouldEvictMembersThatLeftAndThenTheEarliestFailure() {
        start(2_000);
        addDead(3, 300);
        add("left", 1);
        cluster.leave("left");
        cluster.run(COUNTS_FOR);
        addUntilEvicted("dead0");
        assertFalse(holds("left"));
        cluster.run(ofMinutes(1));
        assertEquals(List.of(1, 2), heldDead());
    }

    private void addUntilEvicted(final String victim) {
        for (int i = 0; holds(victim); i++) {
            add("live" + i, 100);
            assertTrue(holds("live" + i));
        }
    }

    @Test
    void shouldNotEvictForTheRecordOfAnotherFailedMember() {
        start(2_000);
        addDead(2, 400);
        cluster.crash(fill(200));
        cluster.run(COUNTS_FOR.plusSeconds(30));
        assertEquals(List.of(0, 1), heldDead());
    }

    @ParameterizedTest
    @CsvSource({"10, 200, 3000", "15, 40, 1100"})
    void shouldKeepSomeRecordsWhenALiveOneCanNeverFit(final int count, final int size, final int maxMemory) {
        start(maxMemory);
        addDead(count, size);
        cluster.run(COUNTS_FOR);
        add("large", 4_000);
        cluster.run(ofMinutes(10));
        assertFalse(holds("large"));
        assertTrue(heldDead().size() >= count / 3, () -> "kept=" + heldDead());
    }

    @Test
    void shouldKeepSomeRecordsWhenSeveralLiveOnesCanNeverFit() {
        start(4_000);
        addDead(10, 200);
        cluster.run(COUNTS_FOR);
        IntStream.range(0, 3).forEach(i -> write(cluster.add("large" + i), 5_000));
        cluster.run(ofMinutes(3));
        assertTrue(heldDead().size() >= 10 / 3, () -> "kept=" + heldDead());
    }

    @Test
    void shouldKeepRecordsWhenTheirMemoryWouldLeaveOnlyShortGaps() {
        start(1_100);
        addDead(3, 1);
        IntStream.range(0, 17).forEach(i -> add("live" + i, 40));
        cluster.run(COUNTS_FOR);
        cluster.add("large").store().updateSelf(PARTS.key("0"), new byte[200_000]);
        cluster.run(ofSeconds(3));
        assertFalse(holds("large"));
        assertEquals(3, heldDead().size());
    }

    @Test
    void shouldKeepSmallRecordsWhoseMemoryCannotHoldALargeValue() {
        start(1_100);
        addDead(15, 35);
        cluster.run(COUNTS_FOR);
        cluster.add("large").store().updateSelf(PARTS.key("0"), new byte[450_000]);
        cluster.run(ofSeconds(10));
        assertFalse(holds("large"));
        assertEquals(15, heldDead().size());
    }

    @Test
    void shouldEvictOnlyWhenAShortageOfDirectMemoryLasts() {
        start(64_000);
        addDead(8, 300);
        cluster.run(COUNTS_FOR);
        isShort = true;
        add("live", 300);
        cluster.run(ofSeconds(25));
        assertEquals(8, heldDead().size());
        cluster.run(ofSeconds(25));
        assertEquals(7, heldDead().size(), "the JVM may need a while to reclaim the first record");
        isShort = false;
        cluster.await("the record", () -> holds("live"), ofSeconds(35));
    }

    @Test
    void shouldRestoreTheRecordWithoutRepeatingEventsWhenAPartitionHeals() {
        start(2_000);
        final Topic<Long> topic = Topic.int64("count");
        final List<Long> events = new ArrayList<>();
        final List<Boolean> changes = new ArrayList<>();
        final NodeId away = NodeId.of("away");
        reader.messenger().subscribe(topic, event -> events.add(event.value()));
        reader.gossiper()
                .subscribe(
                        event -> {
                            if (event instanceof GossipEvent.KeysChanged change
                                    && change.node().equals(away)) {
                                changes.add(change.removed().isEmpty());
                            }
                        },
                        PARTS.key("0"));
        add("away", 600);
        cluster.node("away").messenger().publish(topic, 1L);
        cluster.run(ofSeconds(1));
        cluster.interfaceDown("away");
        cluster.await(
                "the failure",
                () -> reader.store().view().members().get(away).status() == NodeStatus.DOWN,
                ofSeconds(30));
        for (long number = 2; number <= 5; number++) {
            // These keep the first event from expiring.
            cluster.run(ofSeconds(35));
            cluster.node("away").messenger().publish(topic, number);
        }
        addUntilEvicted("away");
        assertEquals(List.of(true, false), changes);
        assertEquals(NodeStatus.DOWN, reader.store().view().members().get(away).status());

        cluster.node("away").messenger().publish(topic, 6L);
        cluster.nodes().stream()
                .map(node -> node.id().value())
                .filter(id -> id.startsWith("live"))
                .forEach(cluster::leave);
        cluster.interfaceUp("away");
        cluster.await("the record", () -> holds("away"), ofMinutes(1));
        cluster.run(ofSeconds(1));
        assertEquals(List.of(true, false, true), changes);
        assertEquals(List.of(1L, 2L, 3L, 4L, 5L, 6L), events);
    }
}

package io.gossip.simulation;

import static io.gossip.simulation.Clusters.KEY;
import static io.gossip.simulation.Clusters.settled;
import static io.gossip.simulation.Clusters.ticks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipStore;
import io.gossip.NodeAddress;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.core.node.GossipNode;
import io.gossip.core.wire.sbe.LetterDecoder;
import io.gossip.core.wire.sbe.PartDecoder;
import io.gossip.core.wire.sbe.PingDecoder;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.network.NetworkFaults;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A rolling upgrade: nodes of the present schema and of a newer one, which has appended to every message, are one cluster. */
@Tag("long")
class MixedSchemaSimulation {
    private static final StoreKey<String> LARGE = StoreKey.utf8("large");

    private VirtualCluster older;
    private final List<NextNode> newer = new ArrayList<>();

    private void start(final int olderCount, final int newerCount, final double loss) {
        older = settled(VirtualCluster.builder()
                .nodes(olderCount)
                .seed(9)
                .link(LinkModel.lan().withLoss(loss)));
        IntStream.range(0, newerCount).forEach(i -> newer.add(NextNode.start(older, "m" + i, address(i))));
        awaitEqual(olderCount + newerCount);
    }

    private static NodeAddress address(final int number) {
        return new NodeAddress(NextNode.NETWORK + number, VirtualCluster.PORT);
    }

    private void awaitEqual(final int members) {
        older.await(
                "all agree on everything",
                () -> rootHashes().distinct().count() == 1
                        && stores().allMatch(store -> store.view().members().size() == members),
                ticks(600));
    }

    private LongStream rootHashes() {
        return LongStream.concat(
                older.nodes().stream()
                        .filter(VirtualNode::isLive)
                        .map(VirtualNode::node)
                        .mapToLong(GossipNode::rootHash),
                newer.stream().mapToLong(NextNode::rootHash));
    }

    private Stream<GossipStore> stores() {
        return Stream.concat(
                older.nodes().stream().filter(VirtualNode::isLive).map(VirtualNode::store),
                newer.stream().map(NextNode::store));
    }

    private void awaitEverywhere(final String id, final NodeStatus status) {
        older.await(
                id + " is shown " + status,
                () -> stores().allMatch(store ->
                        store.view().members().get(NodeId.of(id)).status() == status),
                ticks(300));
    }

    @Test
    void shouldHoldTheSameValuesAtAllNodes() {
        start(4, 4, 0.1);
        older.write("n1", KEY, "old");
        older.write("n2", LARGE, "x".repeat(30_000));
        newer.get(1).store().updateSelf(KEY, "new");
        newer.get(2).store().updateSelf(LARGE, "y".repeat(30_000));

        older.runTicks(2);
        awaitEqual(8);

        stores().forEach(store -> {
            assertEquals(Optional.of("old"), store.value(NodeId.of("n1"), KEY));
            assertEquals(Optional.of("new"), store.value(NodeId.of("m1"), KEY));
            assertEquals(Optional.of("x".repeat(30_000)), store.value(NodeId.of("n2"), LARGE));
            assertEquals(Optional.of("y".repeat(30_000)), store.value(NodeId.of("m2"), LARGE));
        });
    }

    @Test
    void shouldHearOfEachOthersDeaths() {
        start(4, 4, 0);

        older.crash("n3");
        newer.remove(3).kill();

        awaitEverywhere("n3", NodeStatus.DOWN);
        awaitEverywhere("m3", NodeStatus.DOWN);
        awaitEqual(8);
    }

    @Test
    void shouldKnowANodeAgainAfterItsUpgradeAndItsRollback() {
        start(3, 1, 0);

        older.crash("n2");
        newer.add(NextNode.start(older, "n2", older.node("n2").address()));
        newer.get(1).store().updateSelf(KEY, "upgraded");
        awaitEverywhere("n2", KEY, "upgraded");

        newer.remove(1).kill();
        older.restart("n2");
        older.write("n2", KEY, "rolled back");
        awaitEverywhere("n2", KEY, "rolled back");
        awaitEqual(4);
    }

    private void awaitEverywhere(final String id, final StoreKey<String> key, final String value) {
        older.await(
                value + " is seen of " + id,
                () -> stores().allMatch(store -> store.value(NodeId.of(id), key).equals(Optional.of(value))),
                ticks(300));
    }

    /** Who cannot reach the other one of its own kind is left with the other kind, for probes, values and deaths. */
    @Test
    void shouldRelayForEachOther() {
        start(2, 2, 0);
        cut(older.node("n0").address(), older.node("n1").address());
        cut(address(0), address(1));
        older.write("n1", KEY, "old");
        newer.get(1).store().updateSelf(KEY, "new");

        older.runTicks(300);

        awaitEqual(4);
        assertEquals(Optional.of("old"), older.node("n0").store().value(NodeId.of("n1"), KEY));
        assertEquals(Optional.of("new"), newer.get(0).store().value(NodeId.of("m1"), KEY));
        assertSavedByRelays(older.node("n0").node().counters()::value);
        assertSavedByRelays(newer.get(0)::count);

        older.crash("n1");
        newer.remove(1).kill();
        awaitEverywhere("n1", NodeStatus.DOWN);
        awaitEverywhere("m1", NodeStatus.DOWN);
    }

    /** Of three peers one is probed in vain each time, and saved by the others. */
    private static void assertSavedByRelays(final ToLongFunction<NodeCounter> count) {
        assertTrue(count.applyAsLong(NodeCounter.PROBES_INDIRECT) > 20);
        assertEquals(0, count.applyAsLong(NodeCounter.SUSPICIONS));
    }

    private void cut(final NodeAddress one, final NodeAddress other) {
        final NetworkFaults faults = older.network().faults();
        faults.cut(one, other);
        faults.cut(other, one);
    }

    /** Sketches are for more than a hundred owners, joins follow a long separation, and letters ask about failed members. */
    @Test
    void shouldSendEachOtherMessagesOfEveryKind() {
        start(80, 24, 0.1);
        older.write("n1", LARGE, "x".repeat(30_000));
        newer.get(1).store().updateSelf(LARGE, "y".repeat(30_000));
        older.crash("n3");
        // Whether one is met again by a join of the others or by its own is chance.
        final List<NodeAddress> lost =
                IntStream.range(0, 16).mapToObj(MixedSchemaSimulation::address).toList();
        lost.forEach(older.network().faults()::interfaceDown);
        older.runTicks(150);
        lost.forEach(older.network().faults()::interfaceUp);
        awaitEqual(104);

        final Set<Integer> all = IntStream.rangeClosed(PingDecoder.TEMPLATE_ID, LetterDecoder.TEMPLATE_ID)
                .boxed()
                .collect(Collectors.toSet());
        assertEquals(all, withoutParts(union(NextNode::kindsToOlder)));
        assertEquals(all, withoutParts(union(NextNode::kindsFromOlder)));
    }

    /** Whether a large value travels in fragments or on the reliable lane depends on the congestion window. */
    private static Set<Integer> withoutParts(final Set<Integer> kinds) {
        return kinds.stream().filter(kind -> kind != PartDecoder.TEMPLATE_ID).collect(Collectors.toSet());
    }

    private Set<Integer> union(final Function<NextNode, Set<Integer>> kinds) {
        return newer.stream().map(kinds).flatMap(Set::stream).collect(Collectors.toSet());
    }

    /** What the older ones do not know they pass over, and the newer ones miss nothing. */
    @AfterEach
    void shouldHaveRefusedNothing() {
        for (final VirtualNode node : older.nodes()) {
            if (node.isLive()) {
                assertRefusedNothing(node.node().counters()::value);
                assertTrue(node.node().counters().value(NodeCounter.MESSAGES_UNKNOWN_TEMPLATE) > 0);
            }
        }
        newer.forEach(node -> assertRefusedNothing(node::count));
    }

    private static void assertRefusedNothing(final ToLongFunction<NodeCounter> count) {
        for (final NodeCounter refusal : List.of(NodeCounter.PACKETS_MALFORMED, NodeCounter.CHUNKS_REFUSED)) {
            assertEquals(0, count.applyAsLong(refusal), refusal.label());
        }
    }
}

package io.gossip.memberlist.golib;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.ClusterDomainState;
import io.gossip.GossipStore;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.QuorumProvider;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.ValueCodec;
import io.gossip.memberlist.gob.GoRecord;
import io.gossip.memberlist.gob.GoValues;
import io.gossip.memberlist.swim.SwimCluster;
import io.gossip.memberlist.swim.SwimCluster.Node;
import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.SwimKeyRing;
import io.gossip.memberlist.wire.SwimMessage.PushPull;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Nodes of the Go library's cluster in virtual time. */
class GoSimulation {
    private static final StoreKey<String> TEXT = StoreKey.utf8("text");
    private static final StoreKey<Long> NUMBER = StoreKey.int64("number");
    private static final StoreKey<Boolean> TRUTH = StoreKey.of("truth", ValueCodec.bool());
    private static final StoreKey<byte[]> BYTES = StoreKey.bytes("bytes");
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration QUORUM_TIMEOUT = Duration.ofMinutes(1);

    private final SwimCluster cluster = new SwimCluster(1);

    private final class GoNode {
        private final NodeId id;
        private final GossipStore store;
        private final GoLayer layer;
        private final Node node;

        private GoNode(final String id, final String clusterId) {
            this(id, clusterId, QuorumProvider.majority());
        }

        private GoNode(final String id, final String clusterId, final QuorumProvider quorumProvider) {
            this.id = NodeId.of(id);
            final GossipStore own = GossipStore.builder()
                    .nodeId(id)
                    .clusterId(clusterId)
                    .gossipVersion("v2")
                    .quorumProvider(quorumProvider)
                    .generation(1)
                    .build();
            final GoValueTypes valueTypes = new GoValueTypes();
            layer = new GoLayer(
                    own,
                    StoreLimits.defaults(),
                    valueTypes,
                    () -> START.plusNanos(cluster.nowNs()),
                    QUORUM_TIMEOUT.toNanos());
            node = cluster.add(id + "v2", SwimKeyRing.NONE, layer);
            store = new GoStore(own, valueTypes, layer::onDeclared);
        }

        private void declare(final GoNode... nodes) {
            for (final GoNode other : nodes) {
                store.addNode(other.id, NodeStatus.DOWN, true, "");
            }
        }

        private NodeStatus statusOf(final GoNode other) {
            return store.view().members().get(other.id).status();
        }
    }

    @Test
    void shouldShowStatusesAndValuesOfEachOther() {
        final GoNode a = new GoNode("a", "x");
        final GoNode b = new GoNode("b", "x");
        final GoNode c = new GoNode("c", "x");
        a.declare(a, b, c);
        b.declare(a, b, c);
        b.node.join(a.node);
        c.node.join(a.node);
        a.store.updateSelf(TEXT, "hello");
        a.store.updateSelf(batch -> batch.put(NUMBER, -7L).put(TRUTH, true).put(BYTES, new byte[] {1, 2}));
        cluster.runFor(Duration.ofMinutes(2));

        assertEquals(Optional.of("hello"), b.store.value(a.id, TEXT));
        assertEquals(Optional.of(-7L), b.store.value(a.id, NUMBER));
        assertEquals(Optional.of(true), b.store.value(a.id, TRUTH));
        assertEquals(2, b.store.value(a.id, BYTES).orElseThrow().length);
        assertEquals(NodeStatus.UP, b.statusOf(a));
        assertEquals(NodeStatus.UP, b.store.selfStatus());
        assertEquals(Optional.empty(), c.store.value(a.id, TEXT), "not declared there");

        a.store.removeSelf(TEXT);
        a.store.updateSelf(NUMBER, 8L);
        cluster.runFor(Duration.ofMinutes(2));
        assertEquals(Optional.empty(), b.store.value(a.id, TEXT));
        assertEquals(Optional.of(8L), b.store.value(a.id, NUMBER));
    }

    @Test
    void shouldSuspectALostQuorumForAWhileAndHaveItBack() {
        final GoNode a = new GoNode("a", "x");
        final GoNode b = new GoNode("b", "x");
        a.declare(b, a);
        cluster.runFor(Duration.ofSeconds(5));
        assertEquals(NodeStatus.NOT_IN_QUORUM, a.store.selfStatus());
        b.node.join(a.node);
        cluster.runFor(Duration.ofSeconds(5));
        assertEquals(NodeStatus.UP, a.store.selfStatus());
        cluster.setWay((from, to, connection) -> false);
        cluster.runFor(Duration.ofSeconds(30));
        assertEquals(NodeStatus.DOWN, a.statusOf(b));
        assertEquals(NodeStatus.SUSPECT_NOT_IN_QUORUM, a.store.selfStatus());
        cluster.runFor(QUORUM_TIMEOUT);
        assertEquals(NodeStatus.NOT_IN_QUORUM, a.store.selfStatus());
        cluster.setWay((from, to, connection) -> true);
        cluster.runFor(Duration.ofMinutes(2));
        assertEquals(NodeStatus.UP, a.store.selfStatus());
    }

    @Test
    void shouldNotLetInWhoBelongsToAnotherCluster() {
        final GoNode a = new GoNode("a", "x");
        final GoNode b = new GoNode("b", "y");
        b.node.join(a.node);
        cluster.runFor(Duration.ofMinutes(1));
        assertNull(a.node.statusOf(b.node));
        assertNull(b.node.statusOf(a.node));
    }

    /** The second has the first one's id, and a later record. */
    @Test
    void shouldTakeNothingOverFromWhoIsNotLetInForItsName() {
        final GoNode a = new GoNode("a", "x");
        final GoNode b = new GoNode("b", "x");
        a.declare(a, b);
        b.store.updateSelf(TEXT, "real");
        b.node.join(a.node);
        cluster.runFor(Duration.ofSeconds(5));
        final GoNode impostor = new GoNode("b", "x");
        impostor.store.updateSelf(TEXT, "other");
        impostor.node.join(a.node);
        cluster.runFor(Duration.ofSeconds(5));
        assertEquals(Optional.of("real"), a.store.value(b.id, TEXT));
    }

    /** Five nodes in two domains; one domain is switched off, and a node of the other one dies. */
    @Test
    void shouldCountTheNodesOfActiveDomainsOnlyWhereTheClusterGoesByDomains() {
        final List<GoNode> nodes = new ArrayList<>();
        for (final String id : List.of("a", "b", "c", "d", "e")) {
            nodes.add(new GoNode(id, "x", QuorumProvider.failureDomains()));
        }
        final GoNode a = nodes.get(0);
        for (final GoNode node : nodes) {
            a.store.addNode(node.id, NodeStatus.DOWN, true, node.id.value().compareTo("d") < 0 ? "near" : "far");
        }
        a.store.updateClusterDomainsActiveMap(
                Map.of("near", ClusterDomainState.ACTIVE, "far", ClusterDomainState.INACTIVE));
        nodes.get(1).node.join(a.node);
        nodes.get(2).node.join(a.node);
        cluster.runFor(Duration.ofSeconds(30));
        assertEquals(NodeStatus.UP, a.store.selfStatus());
        nodes.get(2).node.kill();
        cluster.runFor(Duration.ofMinutes(3));
        assertEquals(NodeStatus.DOWN, a.statusOf(nodes.get(2)));
        assertEquals(NodeStatus.UP, a.store.selfStatus());
    }

    @Test
    void shouldBeDownOnceItHasLeftOrEnded() {
        final GoNode a = new GoNode("a", "x");
        final GoNode b = new GoNode("b", "x");
        for (final GoNode node : List.of(a, b)) {
            node.declare(node);
            cluster.runFor(Duration.ofSeconds(5));
            assertEquals(NodeStatus.UP, node.store.selfStatus());
        }
        a.node.swim().leave(cluster.nowNs());
        assertEquals(NodeStatus.DOWN, a.store.selfStatus());
        cluster.runFor(Duration.ofSeconds(5));
        assertEquals(NodeStatus.DOWN, a.store.selfStatus());
        assertFalse(a.store.view().quorum().inQuorum());
        b.node.swim().stop();
        assertEquals(NodeStatus.DOWN, b.store.selfStatus());
    }

    private static void hear(final GoNode node, final Bytes values) {
        node.layer.onRemoteState(new PushPull(false, List.of(), values));
    }

    /**
     * A node in Go that learns that another has come writes the time of that into its record, whatever it holds of its values. Only a record that is
     * later still has them shown again.
     */
    @Test
    void shouldTellALaterRecordEachTimeAndIgnoreWhatKnowsNothing() {
        final GoNode a = new GoNode("a", "x");
        a.store.updateSelf(TEXT, "hello");
        final GoRecord first = GoRecord.decode(a.layer.localState(false)).get(0);
        cluster.runFor(Duration.ofSeconds(1));
        final GoRecord second = GoRecord.decode(a.layer.localState(false)).get(0);
        assertEquals(first.values(), second.values());
        assertTrue(second.lastUpdate().isAfter(first.lastUpdate().plusMillis(900)));

        a.store.addNode(NodeId.of("b"), NodeStatus.UP, true, "");
        hear(a, GoRecord.encode(List.of(record(START, Map.of("text", "x")))));
        final GoRecord unknown = new GoRecord("b", 0, START.plusSeconds(1), 1, new TreeMap<>(), true, "zone", "");
        hear(a, GoRecord.encode(List.of(unknown)));
        assertEquals(Optional.of("x"), a.store.value(NodeId.of("b"), TEXT));
    }

    @Test
    void shouldReadStructsOfGoAsJson() {
        final Map<Object, Object> struct = new LinkedHashMap<>();
        struct.put("Name", "a \"b\"\n");
        struct.put("Sizes", List.of(1L, 2.5));
        struct.put("Inner", Map.of());
        final String json = new String(GoValues.toBytes(struct), StandardCharsets.UTF_8);
        assertEquals("{\"Name\":\"a \\\"b\\\"\\u000a\",\"Sizes\":[1,2.5],\"Inner\":{}}", json);
    }

    /** What the store cannot hold is left out, and does no harm. */
    @Test
    void shouldGoOnWhenARecordIsNoGood() {
        final GoNode a = new GoNode("a", "x");
        a.store.addNode(NodeId.of("b"), NodeStatus.UP, true, "");
        final Map<String, Object> values =
                new TreeMap<>(Map.of("", "no key", "\n", "none", "long", "x".repeat(1 << 17)));
        hear(a, GoRecord.encode(List.of(record(START, values))));
        hear(a, GoRecord.encode(List.of(record(Instant.EPOCH.minusSeconds(9), values))));
        assertEquals(Optional.empty(), a.store.value(NodeId.of("b"), StoreKey.utf8("long")));
        values.put("long", "x");
        hear(a, GoRecord.encode(List.of(record(START.plusNanos(1), values))));
        assertEquals(Optional.of("x"), a.store.value(NodeId.of("b"), StoreKey.utf8("long")));
        hear(a, Bytes.ofText("noise"));
    }

    private static GoRecord record(final Instant time, final Map<String, Object> values) {
        return new GoRecord("b", 1, time, 1, new TreeMap<>(values), false, "", "");
    }
}

package io.gossip.memberlist.golib;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipStore;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.memberlist.gob.GoRecord;
import io.gossip.memberlist.swim.JoinAnswer;
import io.gossip.memberlist.swim.Network;
import io.gossip.memberlist.swim.SwimNode;
import io.gossip.memberlist.swim.SwimSettings;
import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.Codecs;
import io.gossip.memberlist.wire.StreamLimits;
import io.gossip.memberlist.wire.SwimEndpoint;
import io.gossip.memberlist.wire.SwimEnvelope;
import io.gossip.memberlist.wire.SwimKeyRing;
import io.gossip.memberlist.wire.SwimMessage.PushPull;
import io.gossip.memberlist.wire.Verdict;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What nodes of the Go library have sent in cases that need care: their state exchanges, recorded and decompressed. */
class RecordedExchangesTest {
    private static final SwimEndpoint HERE = new SwimEndpoint(Bytes.of(new byte[] {10, 0, 0, 1}), 9_002);
    private static final SwimEndpoint SEED = new SwimEndpoint(Bytes.of(new byte[] {10, 0, 0, 2}), 9_002);
    private static final StoreKey<String> ROLE = StoreKey.utf8("role");

    /** A node of this library; whomever it asks gives the recorded answer. */
    private static final class Node implements Network {
        private final GossipStore store;
        private final GoLayer layer;
        private final SwimNode swim;
        private byte[] answer = {};

        private Node(final String id, final StoreLimits limits) {
            store = GossipStore.builder()
                    .nodeId(id)
                    .clusterId("production")
                    .gossipVersion("v2")
                    .limits(limits)
                    .build();
            layer = new GoLayer(store, limits, new GoValueTypes(), () -> Instant.EPOCH, 0);
            final SwimEnvelope envelope = new SwimEnvelope(Bytes.EMPTY, SwimKeyRing.NONE, new Random(1));
            final Codecs codecs = Codecs.of(envelope, true, new StreamLimits(20 << 20, 1 << 16));
            swim = new SwimNode(id + "v2", SwimSettings.LAN, codecs, this, layer, new Random(1));
            swim.start(HERE, 0);
        }

        private void declare(final String id) {
            store.addNode(NodeId.of(id), NodeStatus.DOWN, true, "");
        }

        private JoinAnswer join(final String recorded) {
            answer = read(recorded);
            final List<JoinAnswer> answers = new ArrayList<>();
            swim.join(SEED, 0, answers::add, () -> {});
            return answers.get(0);
        }

        @Override
        public void send(final SwimEndpoint to, final byte[] packet) {}

        @Override
        public void exchange(
                final SwimEndpoint to, final byte[] request, final long timeoutNs, final AnswerHandler handler) {
            handler.onAnswer(answer, answer.length, 0);
        }
    }

    private static byte[] read(final String name) {
        final String path = "/io/gossip/memberlist/exchanges/" + name + ".gz";
        try (InputStream in = new GZIPInputStream(RecordedExchangesTest.class.getResourceAsStream(path))) {
            return in.readAllBytes();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** It calls itself n2, as a node that is declared here, and its record is the later one. */
    @Test
    void shouldTakeNothingOverFromANodeOfAnotherCluster() {
        final Node node = new Node("n1", StoreLimits.defaults());
        node.declare("n2");
        final GoRecord real = new GoRecord(
                "n2", 1, Instant.EPOCH.plusSeconds(9), 1, new TreeMap<>(Map.of("role", "real")), true, "", "");
        node.layer.onRemoteState(new PushPull(false, List.of(), GoRecord.encode(List.of(real))));
        final byte[] request = read("join-of-other-cluster");
        assertTrue(node.swim.onRequest(request, request.length, 0).length > 0);
        assertEquals(Optional.of("real"), node.store.value(NodeId.of("n2"), ROLE));
        assertEquals(1, node.swim.members().size());
        assertEquals(1, node.swim.received(Verdict.OTHER_CLUSTER));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        n9 | answer-of-production       |
        n1 | answer-of-production       | its name is taken there, member=n1v2 address=127.0.88.1:9002
        n9 | answer-of-other-cluster    | it belongs to another cluster, clusterId='staging' own='production', member=n2v2 address=127.0.88.3:9002
        n9 | answer-of-other-version    | it has another version, gossipVersion='v1' own='v2', member=n5v1 address=127.0.88.5:9002
        """, quoteCharacter = '"')
    void shouldSayWhyItIsNotLetIn(final String id, final String recorded, final String refusal) {
        final JoinAnswer answer = new Node(id, StoreLimits.defaults()).join(recorded);
        assertEquals(refusal == null ? "" : refusal, answer.refusal());
        assertEquals(refusal == null, answer.isAccepted());
    }

    /** One has 70,000 characters, and there are 1,101 in all. */
    @Test
    void shouldTakeTheOtherValuesOfANodeWhenSomeAreBeyondTheLimits() {
        final NodeId writer = NodeId.of("n6");
        final StoreLimits limits = StoreLimits.defaults();
        final Node node = new Node("n1", limits);
        node.declare("n6");
        node.join("answer-with-long-value");
        assertEquals(Optional.of("n6-value-5"), node.store.value(writer, StoreKey.utf8("key-5")));
        assertEquals(1_024, node.store.localNodeInfo(writer).entries().size());
        final Node larger = new Node("n1", limits.withMaxKeysPerOwner(2_000).withMaxValueLength(100_000));
        larger.declare("n6");
        larger.join("answer-with-long-value");
        assertEquals(1_101, larger.store.localNodeInfo(writer).entries().size());
    }

    /** 660 nodes with 100 each. */
    @Test
    @Tag("long")
    void shouldReadMoreThan65536Values() {
        final Node node = new Node("n1", StoreLimits.defaults());
        for (int i = 0; i < 660; i++) {
            node.declare("f" + i);
        }
        node.join("answer-with-many-values");
        for (int i = 0; i < 660; i++) {
            final NodeId writer = NodeId.of("f" + i);
            assertEquals(100, node.store.localNodeInfo(writer).entries().size());
        }
    }

    /** A node in Go pings it there when a neighbour in its failure domain dies. */
    @Test
    void shouldTellWhereItIs() {
        final Node node = new Node("n1", StoreLimits.defaults());
        assertEquals(
                "10.0.0.1:9002",
                GoRecord.decode(node.layer.localState(false)).get(0).address());
        final byte[] ip = new byte[16];
        ip[0] = (byte) 0xFD;
        ip[15] = 1;
        assertEquals("[fd00:0:0:0:0:0:0:1]:7946", new SwimEndpoint(Bytes.of(ip), 7_946).toText());
    }
}

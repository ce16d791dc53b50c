package io.gossip.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Answers;
import io.gossip.GossipEvent;
import io.gossip.GossipKeys;
import io.gossip.GossipStartConfiguration;
import io.gossip.Gossiper;
import io.gossip.NoAnswer;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.Question;
import io.gossip.StoreKey;
import io.gossip.Topic;
import io.gossip.it.TransportUnderTest;
import io.gossip.it.node.NodeSettings;
import io.gossip.it.node.NodeState;
import io.gossip.it.node.RemoteCluster;
import io.gossip.it.node.RemoteNode;
import io.gossip.it.process.UserClassPath;
import io.gossip.jqwik.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The releases themselves, beside this build: in one cluster, and replaced by it under a program. The tests mostly wait. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Isolated("a starved process would be declared DOWN")
@Tag("long")
class ReleasedBuildIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** Longer than any packet, so that it needs the reliable lane. */
    private static final String LARGE = "0123456789".repeat(5_000);

    private static final NodeAddress ANY_PORT = new NodeAddress("127.0.0.1", 0);

    /** Each node joins through the one before. Those of this build have a key, which not all others can have. */
    @Test
    void shouldFormOneClusterWithNodesOfEachRelease() throws Exception {
        final String key = GossipKeys.newKey();
        try (RemoteCluster cluster = new RemoteCluster(TransportUnderTest.UDP);
                Gossiper a =
                        cluster.settings("a").toBuilder().keys(key, "plain").build()) {
            final Release[] releases = Release.values();
            final RemoteNode[] released = new RemoteNode[releases.length];
            for (int i = 0; i < releases.length; i++) {
                final String classPath = ReleasedBuild.findOrSkip(releases[i]).classPath();
                released[i] = cluster.launch(cluster.settings(releases[i].commit()), classPath);
            }
            a.start();
            NodeAddress last = a.address();
            for (final RemoteNode node : released) {
                node.start(last);
                last = node.address();
            }
            try (Gossiper b =
                    cluster.settings("b").toBuilder().keys(key, "plain").build()) {
                b.start(GossipStartConfiguration.seeds(last));
                agree(List.of(a, b), released);
                carryMessages(a, b);
                // Packets without an envelope count as the oldest key.
                final Set<NodeId> holders = Set.of(a.nodeId(), b.nodeId());
                assertTrue(a.await(store -> a.keys().uses().get(0).holders().equals(holders), LIMIT));
            }
            // It ended without a good-bye.
            RemoteCluster.await("b is DOWN", isDown("b"), released);
            released[0].kill();
            assertTrue(a.await(store -> isDown(released[0].id()).test(NodeState.of(store)), LIMIT));
        }
    }

    private static Predicate<NodeState> isDown(final String id) {
        return state -> state.statuses().get(id) == NodeStatus.DOWN;
    }

    /** Each writes a long value and a short one. */
    private static void agree(final List<Gossiper> present, final RemoteNode... released) {
        final Map<String, NodeStatus> statuses = new TreeMap<>();
        final Map<String, String> values = new TreeMap<>();
        for (final Gossiper node : present) {
            node.updateSelf(StoreKey.utf8("large"), node.nodeId() + LARGE);
            node.updateSelf(StoreKey.utf8("role"), "present");
            addExpected(node.nodeId().value(), "present", statuses, values);
        }
        for (final RemoteNode node : released) {
            node.set("large", node.id() + LARGE);
            node.set("role", "released");
            addExpected(node.id(), "released", statuses, values);
        }
        final Predicate<NodeState> agrees =
                state -> state.statuses().equals(statuses) && state.values().equals(values);
        RemoteCluster.await("all have " + values, agrees, released);
        for (final Gossiper node : present) {
            assertTrue(
                    node.await(store -> agrees.test(NodeState.of(store)), LIMIT),
                    () -> NodeState.of(node).toString());
        }
    }

    private static void addExpected(
            final String id,
            final String role,
            final Map<String, NodeStatus> statuses,
            final Map<String, String> values) {
        statuses.put(id, NodeStatus.UP);
        values.put(id + "/large", NodeState.shown(id + LARGE));
        values.put(id + "/role", role);
    }

    /**
     * The first release hands events on without knowing them, cannot be asked, and still shows by what it says anyway that it has a
     * write (M16).
     */
    private static void carryMessages(final Gossiper a, final Gossiper b) throws Exception {
        final Topic<Long> topic = Topic.int64("count");
        final Question<String, String> question = Question.utf8("echo");
        final BlockingQueue<Long> heard = new LinkedBlockingQueue<>();
        b.messenger().subscribe(topic, message -> heard.add(message.value()));
        b.messenger().answer(question, asked -> asked.answer(asked.value()));
        for (long i = 1; i <= 20; i++) {
            a.messenger().publish(topic, i);
        }
        for (long i = 1; i <= 20; i++) {
            assertEquals(i, heard.poll(LIMIT.toSeconds(), TimeUnit.SECONDS));
        }
        assertTrue(a.messenger().spread(LIMIT).reached(1).get());
        final Answers<String> answers = a.messenger().askAll(question, "hello", LIMIT);
        assertEquals(Map.of(b.nodeId(), "hello"), answers.all().get());
        final Map<NodeId, NoAnswer> missing = new TreeMap<>();
        for (final Release release : Release.values()) {
            missing.put(
                    NodeId.of(release.commit()),
                    release == Release.FIRST ? NoAnswer.OLDER_RELEASE : NoAnswer.NO_ANSWERER);
        }
        assertEquals(missing, answers.missing());
    }

    /**
     * As docs/operations.md tells to do it, from a cluster of several releases, and back again: two of three are always there, and nobody
     * misses the third.
     */
    @Test
    void shouldTakeThePlaceOfNodesOfEachReleaseOneByOne(@TempDir final Path folder) throws IOException {
        final List<String> released = new ArrayList<>();
        for (final Release release : Release.sweep()) {
            released.add(ReleasedBuild.findOrSkip(release).classPath());
        }
        try (RemoteCluster cluster = RemoteCluster.toleratingPauses(TransportUnderTest.UDP)) {
            final RemoteNode[] nodes = new RemoteNode[Math.max(3, released.size())];
            final Map<String, String> values = new TreeMap<>();
            final List<String> steps = new ArrayList<>();
            for (int i = 0; i < nodes.length; i++) {
                final String build = released.get(i % released.size());
                nodes[i] = cluster.launch(
                        settings(cluster, folder, "n" + i, new NodeAddress("127.0.0.1", FreePorts.next())), build);
                steps.add(UserClassPath.udp());
            }
            steps.addAll(released);
            nodes[0].start();
            for (final RemoteNode node : List.of(nodes).subList(1, nodes.length)) {
                node.start(nodes[0].address());
            }
            for (final RemoteNode node : nodes) {
                node.set("written", "before");
                values.put(node.id() + "/written", "before");
            }
            RemoteCluster.awaitAgreement(values, nodes);
            int step = 0;
            for (final String build : steps) {
                final int next = step++ % nodes.length;
                final RemoteNode staying = nodes[step % nodes.length];
                final String id = nodes[next].id();
                final NodeAddress address = nodes[next].address();
                assertTrue(nodes[next].stop());
                nodes[next].kill();
                staying.set("meanwhile", id);
                values.put(staying.id() + "/meanwhile", id);
                nodes[next] = cluster.launch(settings(cluster, folder, id, address), build);
                nodes[next].start(staying.address());
                RemoteCluster.awaitAgreement(values, nodes);
                assertEquals(List.of(NodeStatus.UP), staying.statusesHad(), staying::id);
                assertEquals(0, staying.eventsSeen(GossipEvent.MemberFailed.class), staying::id);
            }
        }
    }

    /** So that an upgrade can be taken back. The second life of this build is the first that has a spare file from the one before. */
    @ParameterizedTest
    @MethodSource(Release.SWEEP)
    void shouldStartInADirectoryThatThisBuildHasUsedAndBack(final Release release, @TempDir final Path folder)
            throws IOException {
        final String classPath = ReleasedBuild.findOrSkip(release).classPath();
        final StoreKey<String> key = StoreKey.utf8("written");
        try (RemoteCluster cluster = new RemoteCluster(TransportUnderTest.UDP);
                Gossiper peer = cluster.settings("peer").toBuilder().build()) {
            final NodeSettings settings = settings(cluster, folder, "n", ANY_PORT);
            for (int life = 1; life <= 3; life++) {
                try (Gossiper own = settings.toBuilder().build()) {
                    own.updateSelf(key, "in life " + life);
                    own.durable().join();
                }
            }
            assertTrue(Files.exists(folder.resolve("n").resolve("gossip.spare")));
            final long last;
            try (Gossiper own = settings.toBuilder().build()) {
                last = own.metaInfo().generation().counter();
            }
            final RemoteNode released = cluster.launch(settings, classPath);
            released.start();
            peer.start(GossipStartConfiguration.seeds(released.address()));
            final NodeId node = NodeId.of("n");
            assertTrue(peer.await(store -> store.value(node, key).equals(Optional.of("in life 3")), LIMIT));
            assertEquals(last + 1, peer.localNodeInfo(node).generation().counter());
            assertTrue(released.stop());
            released.kill();
            try (Gossiper own = settings.toBuilder().build()) {
                assertEquals(last + 2, own.metaInfo().generation().counter());
                assertEquals(Optional.of("in life 3"), own.value(node, key));
            }
        }
    }

    private static NodeSettings settings(
            final RemoteCluster cluster, final Path folder, final String id, final NodeAddress bind) {
        return cluster.settings(id).withBind(bind).withDurableDirectory(folder.resolve(id));
    }
}

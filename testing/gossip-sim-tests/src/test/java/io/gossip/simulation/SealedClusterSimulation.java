package io.gossip.simulation;

import static io.gossip.simulation.Clusters.KEY;
import static io.gossip.simulation.Clusters.settled;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipEvent;
import io.gossip.GossipKeys;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.Retention;
import io.gossip.core.wire.PacketDescriptor;
import io.gossip.core.wire.sbe.JoinDecoder;
import io.gossip.sim.ObservedEvent;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualClusterBuilder;
import io.gossip.sim.network.VirtualTransport;
import io.gossip.spi.Lane;
import io.gossip.spi.NioBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters whose packets are sealed, and what strangers, late key files and clones do to them. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("long")
class SealedClusterSimulation {
    private static final String FIRST = GossipKeys.newKey();
    private static final String SECOND = GossipKeys.newKey();
    /** The same in each run, and with it what random members do. */
    private static final String FIXED = "gossip1:RwOIbzzov1dW2pzaIUMAb7lDu25-fmz5M7A50oJf-U8q3teS";

    private static final Duration REAP = Duration.ofMinutes(1);
    private static final Duration FORGET = Duration.ofMinutes(2);

    /** Nodes of the cluster in which one does. */
    private static final int STANDING_STILL = 64;

    private static final int TEMPLATE_OFFSET =
            PacketDescriptor.HEADER_LENGTH + PacketDescriptor.FRAME_LENGTH_LENGTH + Short.BYTES;

    private record Packet(Lane lane, NodeAddress source, NioBuffer bytes) {}

    private static List<GossipEvent> eventsSince(final VirtualCluster cluster, final Duration begin) {
        return cluster.nodes().stream()
                .filter(node -> node.isRunning())
                .flatMap(node -> node.events().stream())
                .filter(seen -> seen.elapsedNs() >= begin.toNanos())
                .map(ObservedEvent::event)
                .toList();
    }

    /**
     * Twelve of 22 nodes go. Somebody has recorded all that they ever sent, or their joins where there are no keys, and has their addresses
     * now.
     */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldNotBringBackWhoIsGoneByAllThatWasEverRecordedS4(final boolean isSealed) {
        final VirtualClusterBuilder builder = VirtualCluster.builder()
                .nodes(22)
                .seed(4)
                .expectedMembers(1)
                .configure(config -> config.retention(new Retention(REAP, FORGET, Duration.ofSeconds(10))));
        final VirtualCluster cluster = (isSealed ? builder.keys(FIRST) : builder).start();
        final List<Packet> recorded = new ArrayList<>();
        cluster.network().tap((lane, source, buffer, offset, length) -> {
            final byte[] bytes = new byte[length];
            buffer.getBytes(offset, bytes);
            if (isSealed || bytes[TEMPLATE_OFFSET] == JoinDecoder.TEMPLATE_ID) {
                recorded.add(new Packet(lane, source, NioBuffer.wrapping(bytes)));
            }
        });
        cluster.run(Duration.ofSeconds(10));
        for (int i = 10; i < 22; i++) {
            if (i % 2 == 0) {
                cluster.leave("n" + i);
                cluster.run(Duration.ofSeconds(1));
            } else {
                cluster.crash("n" + i);
            }
        }
        cluster.run(Duration.ofSeconds(10));
        cluster.network().tap((lane, source, buffer, offset, length) -> {});
        final List<VirtualTransport> sockets = new ArrayList<>();
        for (int i = 10; i < 22; i++) {
            sockets.add(cluster.network().open(cluster.node("n" + i).address()));
        }
        // Early: while the departed are remembered.
        final Duration early = cluster.elapsed();
        replay(cluster, sockets, recorded);
        assertEquals(List.of(), eventsSince(cluster, early));
        // Late: nobody knows them any more.
        cluster.run(REAP.plus(FORGET).plusSeconds(30));
        final Duration late = cluster.elapsed();
        replay(cluster, sockets, recorded);
        assertEquals(List.of(), eventsSince(cluster, late));
        // And to one that has forgotten everything.
        cluster.crash("n3");
        cluster.restart("n3");
        final Duration restarted = cluster.elapsed();
        replay(cluster, sockets, recorded);
        assertEquals(
                List.of(),
                eventsSince(cluster, restarted).stream()
                        .filter(event -> !isOfRestart(event))
                        .toList());
        cluster.await("all are well", cluster.views()::allSeeTheLive, Duration.ofSeconds(30));
        assertTrue(cluster.views().all(node -> node.store().view().quorum().inQuorum()));
        assertTrue(recorded.size() > (isSealed ? 5_000 : 40), "recorded=" + recorded.size());
    }

    /** A node is there again, and it and those that never went find each other well. */
    private static boolean isOfRestart(final GossipEvent event) {
        final boolean isGood = event instanceof GossipEvent.MemberJoined
                || event instanceof GossipEvent.MemberUpdated
                || (event instanceof final GossipEvent.SelfStatusChanged self && self.after() == NodeStatus.UP)
                || (event instanceof final GossipEvent.PeerStatusChanged peer && peer.after() == NodeStatus.UP)
                || (event instanceof final GossipEvent.QuorumChanged change
                        && change.quorum().inQuorum());
        return isGood && Integer.parseInt(event.node().value().substring(1)) < 10;
    }

    /** Without keys its old answers may speak for a node that crashed; not for long, and for no other node. */
    @Test
    void shouldSoonMissAgainWhomARecordingSpeaksForWithoutKeys() {
        final VirtualCluster cluster =
                settled(VirtualCluster.builder().nodes(11).seed(5));
        final List<Packet> recorded = new ArrayList<>();
        cluster.network().tap((lane, source, buffer, offset, length) -> {
            final byte[] bytes = new byte[length];
            buffer.getBytes(offset, bytes);
            recorded.add(new Packet(lane, source, NioBuffer.wrapping(bytes)));
        });
        cluster.run(Duration.ofSeconds(10));
        cluster.crash("n10");
        Clusters.awaitStatus(cluster, "n10", NodeStatus.DOWN, 100);
        cluster.network().tap((lane, source, buffer, offset, length) -> {});
        final Duration begin = cluster.elapsed();
        replay(cluster, List.of(cluster.network().open(cluster.node("n10").address())), recorded);
        Clusters.awaitStatus(cluster, "n10", NodeStatus.DOWN, 100);
        assertTrue(cluster.views().all(node -> node.store().view().quorum().inQuorum()));
        assertTrue(eventsSince(cluster, begin).stream()
                .filter(GossipEvent.MemberFailed.class::isInstance)
                .allMatch(event -> event.node().equals(NodeId.of("n10"))));
    }

    private static void replay(
            final VirtualCluster cluster, final List<VirtualTransport> sockets, final List<Packet> recorded) {
        int sent = 0;
        for (final Packet packet : recorded) {
            for (final VirtualTransport socket : sockets) {
                if (socket.localAddress().equals(packet.source())) {
                    final NodeAddress victim = cluster.node("n" + sent++ % 10).address();
                    socket.send(
                            packet.lane(),
                            victim,
                            packet.bytes(),
                            0,
                            packet.bytes().capacity());
                }
            }
            if (sent % 50 == 49) {
                sent++;
                cluster.run(Duration.ofMillis(20));
            }
        }
        cluster.run(Duration.ofSeconds(10));
    }

    /** In any order, within a minute, from a key or from none, by one step or by two. */
    @Test
    void shouldRotateKeysWithoutASuspicionS8() {
        final int rotations = 12;
        for (int seed = 0; seed < rotations; seed++) {
            final Random random = new Random(seed);
            final int nodes = 2 + random.nextInt(19);
            final String before = random.nextBoolean() ? "plain" : FIRST;
            final VirtualCluster cluster =
                    settled(VirtualCluster.builder().nodes(nodes).seed(seed).keys(before));
            final Duration begin = cluster.elapsed();
            if (random.nextBoolean()) {
                change(cluster, random, SECOND, before);
            }
            change(cluster, random, SECOND);
            // Until the old key is over.
            cluster.run(Duration.ofMinutes(10));
            cluster.write("n0", KEY, "after all");
            cluster.runTicks(20);
            assertTrue(cluster.views().allHold("n0", KEY, "after all"), "seed=" + seed);
            final String label =
                    "seed=" + seed + " nodes=" + nodes + " before=" + (before.equals("plain") ? before : "a key");
            assertEquals(
                    List.of(),
                    eventsSince(cluster, begin).stream()
                            .filter(event -> !(event instanceof GossipEvent.KeysChanged))
                            .toList(),
                    label);
        }
    }

    private static void change(final VirtualCluster cluster, final Random random, final String... keys) {
        final List<Integer> order = new ArrayList<>();
        for (int i = 0; i < cluster.nodes().size(); i++) {
            order.add(i);
        }
        Collections.shuffle(order, random);
        for (final int i : order) {
            cluster.keys("n" + i, keys);
            cluster.run(Duration.ofSeconds(1 + random.nextInt(60 / order.size())));
            cluster.write("n" + i, KEY, "written with " + keys.length);
        }
        cluster.runTicks(20);
        for (final int i : order) {
            assertTrue(cluster.views().allHold("n" + i, KEY, "written with " + keys.length));
        }
    }

    @Test
    void shouldSayNothingInTheClearS10() {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes("mallard", "teal", "wigeon")
                .keys(FIRST)
                .start();
        final List<String> seen = new ArrayList<>();
        cluster.network().tap((lane, source, buffer, offset, length) -> {
            final byte[] bytes = new byte[length];
            buffer.getBytes(offset, bytes);
            seen.add(new String(bytes, StandardCharsets.ISO_8859_1));
        });
        cluster.write("teal", KEY, "garganey");
        cluster.runTicks(50);
        assertTrue(cluster.views().allHold("teal", KEY, "garganey"));
        assertFalse(seen.isEmpty());
        for (final String word : List.of("mallard", "teal", "wigeon", "garganey", KEY.name(), "virtual")) {
            assertTrue(seen.stream().noneMatch(packet -> packet.contains(word)), word);
        }
    }

    @Test
    void shouldGiveOneTraceForOneSeedS12() {
        assertEquals(trace(5), trace(5));
        assertNotEquals(trace(5), trace(6));
    }

    private static long trace(final long seed) {
        final VirtualCluster cluster =
                VirtualCluster.builder().nodes(8).seed(seed).keys(FIRST).start();
        cluster.runTicks(50);
        cluster.crash("n3");
        cluster.runTicks(50);
        return cluster.traceHash();
    }

    @Test
    void shouldConvergeAboutAsFastAsWithoutKeysS13() {
        final int nodes = 32;
        final long plain = meanMs(nodes, false);
        final long sealed = meanMs(nodes, true);
        final String row =
                String.format(Locale.ROOT, "%d nodes meet in %d ms, with keys in %d ms", nodes, plain, sealed);
        System.out.println(row);
        assertTrue(sealed <= plain * 1.1, row);
    }

    private static long meanMs(final int nodes, final boolean isSealed) {
        final int seeds = 1_200 / nodes;
        Duration sum = Duration.ZERO;
        for (int seed = 0; seed < seeds; seed++) {
            final VirtualClusterBuilder builder =
                    VirtualCluster.builder().nodes(nodes).seed(seed).keepsEvents(false);
            final VirtualCluster cluster = (isSealed ? builder.keys(FIXED) : builder).start();
            sum = sum.plus(cluster.await("all join", cluster.views()::allSeeTheLive, Clusters.LIMIT));
        }
        return sum.toMillis() / seeds;
    }

    @Test
    void shouldKeepWhoStandsStillForALittle() {
        final VirtualCluster cluster =
                settled(VirtualCluster.builder().nodes(STANDING_STILL).seed(3).keys(FIRST));
        final Duration begin = cluster.elapsed();
        for (final String id : List.of("n7", "n20", "n33")) {
            for (final int ms : new int[] {1_000, 1_900}) {
                cluster.pause(id);
                cluster.run(Duration.ofMillis(ms));
                cluster.resume(id);
                cluster.run(Duration.ofSeconds(6));
            }
        }
        assertTrue(eventsSince(cluster, begin).stream().noneMatch(GossipEvent.MemberFailed.class::isInstance));
    }
}

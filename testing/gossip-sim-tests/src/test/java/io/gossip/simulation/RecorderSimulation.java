package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipEvent;
import io.gossip.NodeAddress;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.Retention;
import io.gossip.Topic;
import io.gossip.core.counters.NodeCounters;
import io.gossip.core.seal.SealKey;
import io.gossip.core.seal.StolenKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.simulation.Recorder.Packet;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Single attempts on a cluster with keys, by somebody who sees all packets and has no key, or had one. {@link RecordedClusterSimulation} tries
 * all at once.
 */
@Execution(ExecutionMode.CONCURRENT)
class RecorderSimulation {
    private static final Topic<String> PAY = Topic.utf8("pay");
    /** Short, so that a test need not wait long until the departed are forgotten. */
    private static final Retention SHORT =
            new Retention(Duration.ofMinutes(1), Duration.ofMinutes(2), Duration.ofSeconds(10));

    private static final String FIRST = key(1);
    private static final String SECOND = key(2);

    private static String key(final int number) {
        final byte[] secret = new byte[SealKey.SECRET_LENGTH];
        secret[0] = (byte) number;
        return new SealKey(secret).text();
    }

    private static VirtualCluster cluster(final int nodes, final int seed, final Retention retention) {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(nodes)
                .seed(seed)
                .expectedMembers(1)
                .keys(FIRST)
                .configure(config -> config.retention(retention))
                .start();
        cluster.await("all join", cluster.views()::allSeeTheLive, Clusters.LIMIT);
        cluster.run(Duration.ofSeconds(10));
        return cluster;
    }

    private static List<VirtualNode> live(final VirtualCluster cluster) {
        return cluster.nodes().stream().filter(VirtualNode::isRunning).toList();
    }

    /** @return packets that nodes did not believe */
    private static long refused(final VirtualCluster cluster) {
        long refused = 0;
        for (final VirtualNode node : live(cluster)) {
            final NodeCounters counters = node.node().counters();
            refused += counters.value(NodeCounter.PACKETS_SEEN_BEFORE) + counters.value(NodeCounter.PACKETS_HELD);
        }
        return refused;
    }

    private static List<GossipEvent> eventsSince(final VirtualCluster cluster, final Duration begin) {
        return live(cluster).stream()
                .flatMap(node -> node.events().stream())
                .filter(seen -> seen.elapsedNs() >= begin.toNanos())
                .<GossipEvent>map(seen -> seen.event())
                .toList();
    }

    /** By a datagram, and by the reliable lane; repeated to all at once, and half an hour later. */
    @ParameterizedTest
    @ValueSource(ints = {0, 5_000})
    @Tag("long")
    void shouldHearWhatAMemberTellsOnce(final int length) {
        final VirtualCluster cluster = cluster(6, 3, SHORT);
        final List<String> heard = new ArrayList<>();
        cluster.node("n1")
                .messenger()
                .subscribe(PAY, told -> heard.add(told.value().substring(0, 3)));
        final Recorder recorder = new Recorder(cluster);
        cluster.node("n0").messenger().tell(NodeId.of("n1"), PAY, "10$" + "x".repeat(length));
        cluster.run(Duration.ofMillis(length == 0 ? 50 : 1_000));
        final List<Packet> recorded = recorder.take();
        for (int i = 0; i < 2; i++) {
            for (final VirtualNode to : cluster.nodes()) {
                recorded.forEach(packet -> recorder.repeat(packet, to));
            }
            cluster.run(Duration.ofSeconds(2));
            assertEquals(List.of("10$"), heard);
            cluster.run(Duration.ofMinutes(30));
            recorder.take();
        }
    }

    /** What the living said over the reliable lane tells of twelve who are gone. */
    @Test
    @Tag("long")
    void shouldTakeNoOldMessagesOfTheLiving() {
        final VirtualCluster cluster = cluster(22, 4, SHORT);
        final Recorder recorder = new Recorder(cluster);
        final Topic<String> topic = Topic.utf8("talk");
        for (int i = 0; i < 10; i++) {
            cluster.node("n" + i).messenger().tell(NodeId.of("n" + (i + 1) % 10), topic, "x".repeat(5_000));
        }
        for (int i = 10; i < 22; i++) {
            if (i % 2 == 0) {
                cluster.leave("n" + i);
                cluster.run(Duration.ofSeconds(1));
            } else {
                cluster.crash("n" + i);
            }
        }
        cluster.run(Duration.ofSeconds(10));
        final List<Packet> recorded = recorder.take().stream()
                .filter(packet -> packet.lane() == Lane.RELIABLE)
                .toList();
        assertTrue(recorded.size() >= 10, () -> "recorded=" + recorded.size());
        cluster.run(Duration.ofMinutes(4));
        final Duration late = cluster.elapsed();
        final long refused = refused(cluster);
        for (final Packet packet : recorded) {
            live(cluster).forEach(to -> recorder.repeat(packet, to));
            cluster.run(Duration.ofMillis(20));
        }
        cluster.run(Duration.ofSeconds(30));
        assertEquals(List.of(), eventsSince(cluster, late));
        final long copies = (long) recorded.size() * live(cluster).size();
        final long taken = copies - (refused(cluster) - refused);
        assertTrue(taken <= 0, () -> "taken=" + taken + " copies=" + copies);
    }

    /** All that it said to some is sent to all the others, after it has crashed. */
    @Test
    @Tag("long")
    void shouldSeeADeathThroughCopiesOfWhatTheDeadHasSaid() {
        final VirtualCluster cluster = cluster(10, 1, SHORT);
        final Recorder recorder = new Recorder(cluster);
        for (int i = 0; i < 100; i++) {
            cluster.node("n0").messenger().tell(NodeId.of("n1"), PAY, "x".repeat(3_000));
            cluster.run(Duration.ofMillis(100));
        }
        final NodeAddress dead = cluster.node("n0").address();
        final List<Packet> recorded = recorder.take().stream()
                .filter(packet -> packet.source().equals(dead))
                .toList();
        cluster.crash("n0");
        final Duration begin = cluster.elapsed();
        final long refused = refused(cluster);
        long copies = 0;
        for (int i = 0; !cluster.views().allSee("n0", NodeStatus.DOWN); i++) {
            for (int k = 4 * i; k < Math.min(4 * i + 4, recorded.size()); k++) {
                for (final VirtualNode to : live(cluster)) {
                    recorder.repeat(recorded.get(k), to);
                    copies++;
                }
            }
            cluster.run(Duration.ofMillis(50));
            assertTrue(cluster.elapsed().minus(begin).toSeconds() < 5, "nobody sees it");
        }
        final long taken = copies - (refused(cluster) - refused);
        assertTrue(taken <= 0, () -> "taken=" + taken);
    }

    /** One packet in each member's name to each other, before the key is revoked: numbers that nobody can reach. */
    @Test
    @Tag("long")
    void shouldLoseNobodyByWhatSomebodyWroteUnderAKeyThatIsRevoked() {
        final VirtualCluster cluster = cluster(6, 3, Retention.defaults());
        final Recorder recorder = new Recorder(cluster);
        final StolenKey stolen = new StolenKey(FIRST);
        cluster.run(Duration.ofSeconds(10));
        final Map<NodeAddress, Long> runs = new HashMap<>();
        recorder.take().forEach(packet -> runs.put(packet.source(), stolen.runOf(packet.lane(), packet.bytes())));
        assertEquals(6, runs.size());
        for (final Map.Entry<NodeAddress, Long> run : runs.entrySet()) {
            for (final Lane lane : Lane.values()) {
                final Packet forged = new Packet(lane, run.getKey(), stolen.lastOf(lane, run.getValue()));
                cluster.nodes().stream()
                        .filter(to -> !to.address().equals(run.getKey()))
                        .forEach(to -> recorder.repeat(forged, to));
            }
        }
        cluster.run(Duration.ofMillis(100));
        final Duration begin = cluster.elapsed();
        cluster.nodes().forEach(node -> cluster.keys(node.id().value(), SECOND, "revoked " + SealKey.parse(FIRST)));
        cluster.run(Duration.ofMinutes(10));
        assertEquals(List.of(), eventsSince(cluster, begin));
    }

    /** Whoever is pinged by n0 answers the copy, to another address, and n0 waits in vain. */
    @Test
    void shouldLoseNobodyWhoseDatagramsAreOvertakenByCopies() {
        final VirtualCluster cluster = cluster(6, 5, SHORT);
        final Recorder recorder = new Recorder(cluster);
        final Duration begin = cluster.elapsed();
        final long refused = refused(cluster);
        recorder.overtake(cluster.node("n0"));
        cluster.run(Duration.ofMinutes(2));
        assertTrue(refused(cluster) - refused > 100, "the copies come first");
        assertEquals(List.of(), eventsSince(cluster, begin));
    }

    /** Nodes take that for a hypervisor that has stopped them, and all have to prove themselves anew. */
    @Test
    @Tag("long")
    void shouldMissNobodyWhenSomebodySetsAllWallClocks() {
        final VirtualCluster cluster = cluster(40, 6, Retention.defaults());
        final long refused = refused(cluster);
        final Duration begin = cluster.elapsed();
        cluster.nodes().forEach(node -> cluster.stepClock(node.id().value(), Duration.ofSeconds(3)));
        cluster.run(Duration.ofSeconds(30));
        assertTrue(refused(cluster) > refused, "nobody was asked anew");
        assertEquals(List.of(), eventsSince(cluster, begin));
    }
}

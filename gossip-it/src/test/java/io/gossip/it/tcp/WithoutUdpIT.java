package io.gossip.it.tcp;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipIntervals;
import io.gossip.NodeStatus;
import io.gossip.it.LongTests;
import io.gossip.it.TransportUnderTest;
import io.gossip.it.node.RemoteCluster;
import io.gossip.it.node.RemoteNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Four processes with keys run on the TCP transport while a firewall drops UDP. Isolated, because it asserts promised times. */
@Tag("long")
@Isolated
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class WithoutUdpIT {
    private static final Duration HEALING_LIMIT = Duration.ofSeconds(15);
    private static final int KILLS = 3;
    private static final String PROBES = "probes";

    @TempDir
    private Path directory;

    /** After two minutes, TCP's own backoff would delay the next retransmission by more than a minute. */
    @Test
    void shouldHealInTimeWhenTheFirewallLosesItsStateAndAfterAPartition() throws IOException {
        try (SealedHosts hosts = new SealedHosts(directory);
                RemoteCluster cluster = new RemoteCluster(TransportUnderTest.TCP)) {
            hosts.network().dropUdp();
            final RemoteNode[] nodes = hosts.start(cluster);

            hosts.network().forgetConnections();
            assertHeals("lost state", SealedHosts.write("second", nodes), nodes);

            hosts.network().partition(List.of(0, 1));
            final Map<String, String> values = SealedHosts.write("third", nodes);
            final RemoteNode[] side = Arrays.copyOf(nodes, 2);
            RemoteCluster.await(
                    "the other side is DOWN",
                    state -> Collections.frequency(state.statuses().values(), NodeStatus.DOWN) == 2,
                    side);
            RemoteCluster.watch(
                    "the other side stays DOWN",
                    state -> state.statuses().get("n3") == NodeStatus.DOWN,
                    LongTests.areFull() ? Duration.ofMinutes(2) : Duration.ZERO,
                    side);
            hosts.network().heal();
            assertHeals("partition", values, nodes);
        }
    }

    private static void assertHeals(final String fault, final Map<String, String> values, final RemoteNode... nodes) {
        final long beginNs = System.nanoTime();
        RemoteCluster.awaitAgreement(values, nodes);
        final Duration time = Duration.ofNanos(System.nanoTime() - beginNs);
        final String result = "healed, fault='" + fault + "' time=" + time;
        System.out.println(result);
        assertTrue(time.compareTo(HEALING_LIMIT) <= 0, result);
    }

    /** Any further step of the failure detector would take at least a probe timeout. */
    @Test
    void shouldDetectAKilledProcessAsFastAsOverUdp() throws IOException {
        try (SealedHosts hosts = new SealedHosts(directory)) {
            final List<Duration> overUdp = timesUntilDown(hosts, TransportUnderTest.UDP);
            hosts.network().dropUdp();
            final List<Duration> overTcp = timesUntilDown(hosts, TransportUnderTest.TCP);

            final String result = "killed until DOWN, udp=" + overUdp + " tcp=" + overTcp;
            System.out.println(result);
            final Duration limit =
                    overUdp.get(KILLS / 2).plus(GossipIntervals.lan().probeTimeout());
            assertTrue(overTcp.get(KILLS / 2).compareTo(limit) < 0, result);
        }
    }

    /** Kills and restarts the last node several times, and returns the sorted times until all others showed it as DOWN. */
    private static List<Duration> timesUntilDown(final SealedHosts hosts, final TransportUnderTest transport) {
        final int last = SealedHosts.COUNT - 1;
        final List<Duration> times = new ArrayList<>();
        try (RemoteCluster cluster = new RemoteCluster(transport)) {
            final RemoteNode[] nodes = hosts.start(cluster);
            times.add(timeUntilDown(nodes[last], Arrays.copyOf(nodes, last)));
            while (times.size() < KILLS) {
                nodes[last] = hosts.launch(cluster, last);
                nodes[last].start(nodes[0].address());
                RemoteCluster.awaitAgreement(SealedHosts.write("round" + times.size(), nodes), nodes);
                times.add(timeUntilDown(nodes[last], Arrays.copyOf(nodes, last)));
            }
        }
        Collections.sort(times);
        return times;
    }

    /** After changes of the membership, a node may take a probe interval to watch a new member. Until then only probes detect a kill. */
    private static void awaitWatches(final RemoteNode... nodes) {
        final Map<RemoteNode, Long> before = new HashMap<>();
        for (final RemoteNode node : nodes) {
            before.put(node, node.counter(PROBES));
        }
        await().pollInSameThread()
                .atMost(Duration.ofMinutes(1))
                .until(() -> Stream.of(nodes).allMatch(node -> node.counter(PROBES) >= before.get(node) + 3));
    }

    private static Duration timeUntilDown(final RemoteNode victim, final RemoteNode... others) {
        awaitWatches(others);
        final long beginNs = System.nanoTime();
        victim.kill();
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofMinutes(1))
                .until(() -> Stream.of(others)
                        .allMatch(node -> node.state().statuses().get(victim.id()) == NodeStatus.DOWN));
        return Duration.ofNanos(System.nanoTime() - beginNs);
    }
}

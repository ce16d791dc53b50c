package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.MessageLimits;
import io.gossip.NodeId;
import io.gossip.Topic;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.network.SharedLink;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One member publishes as fast as its slots allow. The rate falls gradually with the number of members. */
@Tag("long")
class EventRateSimulation {
    private static final Topic<byte[]> TOPIC = Topic.bytes("t");
    private static final int EVENTS = 4_096;
    /** The default slots allow this rate if every round waits before it asks. */
    private static final int UNHURRIED_RATE = 6_400;

    /** The events and the publisher's bytes in a second. */
    private record Rate(long events, long bytes) {}

    private static VirtualCluster start(final int nodes, final MessageLimits limits) {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(nodes)
                .messageLimits(limits)
                .keepsEvents(false)
                .checkInterval(ofNanos(250_000))
                .start();
        cluster.run(ofSeconds(10));
        return cluster;
    }

    private static VirtualCluster start(final int nodes) {
        return start(nodes, MessageLimits.defaults());
    }

    private static Rate publish(final VirtualCluster cluster) {
        final Duration start = cluster.elapsed();
        final long before = bytesSent(cluster);
        for (int i = 0; i < EVENTS; i++) {
            cluster.node("n0").gossiper().publishBlocking(TOPIC, new byte[100], ofSeconds(5));
        }
        final double seconds = cluster.elapsed().minus(start).toNanos() / 1e9;
        return new Rate(Math.round(EVENTS / seconds), Math.round((bytesSent(cluster) - before) / seconds));
    }

    private static Rate measure(final VirtualCluster cluster) {
        publish(cluster);
        return publish(cluster);
    }

    private static long bytesSent(final VirtualCluster cluster) {
        return cluster.traffic("n0", Lane.BEST_EFFORT)
                .plus(cluster.traffic("n0", Lane.RELIABLE))
                .bytesSent();
    }

    /** Prints the figures of docs/results.md. Six members have the fewest deliveries, because their tree needs a second hop. */
    @Test
    void shouldKeepMostDeliveriesWithoutLoadingThePublisher() {
        final Rate five = measure(start(5));
        System.out.println("5 members: " + five);
        for (final int nodes : List.of(6, 7, 9, 16, 30)) {
            final VirtualCluster cluster = start(nodes);
            final AtomicInteger received = new AtomicInteger();
            cluster.nodes().forEach(node -> node.messenger().subscribe(TOPIC, event -> received.incrementAndGet()));
            final Rate rate = measure(cluster);
            System.out.println(nodes + " members: " + rate);
            cluster.run(ofSeconds(1));

            assertEquals(2 * EVENTS * nodes, received.get());
            final double share = rate.events() * (nodes - 1.0) / (4 * five.events());
            assertTrue(share >= (nodes == 6 ? 0.7 : 0.8), "share=" + share);
            assertTrue(rate.events() > UNHURRIED_RATE, rate::toString);
            assertTrue(rate.bytes() <= five.bytes(), rate::toString);
        }
    }

    @ParameterizedTest
    @CsvSource({"n0, 6, false", "n1, 6, false", "n1, 16, false", "n1, 6, true"})
    void shouldKeepToTheUnhurriedRateWhenAListenerIsBehind(
            final String subscriber, final int nodes, final boolean hasHighRate) {
        final MessageLimits limits = MessageLimits.defaults();
        final VirtualCluster cluster = start(nodes, hasHighRate ? limits.withBytesPerSecond(100_000_000) : limits);
        Clusters.listenOn(cluster.node(subscriber), call -> {});
        cluster.node(subscriber).messenger().subscribe(TOPIC, event -> {});

        final Rate rate = measure(cluster);
        assertTrue(rate.events() <= UNHURRIED_RATE && rate.events() > 0.85 * UNHURRIED_RATE, rate::toString);
    }

    @Test
    void shouldNotStallWhenTheFirstWarningArrives() {
        final VirtualCluster cluster = start(16);
        Clusters.listenOn(cluster.node("n1"), call -> {});
        cluster.node("n1").messenger().subscribe(TOPIC, event -> {});

        // The pause that was due, and then a round that waits before it asks.
        for (int i = 0; i < EVENTS; i++) {
            assertDoesNotThrow(() -> cluster.node("n0").gossiper().publishBlocking(TOPIC, new byte[100], ofMillis(20)));
        }
    }

    /** A low {@code bytesPerSecond} allows no urgent round. */
    @Test
    void shouldNotAskEarlyWhenTheLinksAreFull() {
        final long[] bytesPerEvent = Stream.of(
                        MessageLimits.defaults(), MessageLimits.defaults().withBytesPerSecond(500_000))
                .mapToLong(limits -> {
                    final VirtualCluster cluster = start(9, limits);
                    cluster.nodes().forEach(node -> cluster.bandwidth(node.id().value(), Bandwidth.ofKilobits(20_000)));
                    final Rate rate = measure(cluster);
                    return rate.bytes() / rate.events();
                })
                .toArray();

        assertEquals(1, (double) bytesPerEvent[0] / bytesPerEvent[1], 0.02);
    }

    @Test
    void shouldSendOneCopyToAnotherZone() {
        final VirtualCluster cluster = start(12);
        final SharedLink link = Clusters.splitIntoZones(cluster);
        final long before = link.bytes();
        final Rate rate = measure(cluster);

        final long bytesPerEvent = (link.bytes() - before) / (2 * EVENTS);
        assertTrue(bytesPerEvent < 1.25 * 150, "a copy takes 150 bytes, bytesPerEvent=" + bytesPerEvent);
        assertTrue(rate.events() > UNHURRIED_RATE, rate::toString);
    }

    /** The acknowledgements of n1 count against its rate. */
    @Test
    void shouldLoseNoMessageOfAMemberThatAloneHasALowRate() {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(6)
                .link(LinkModel.fixed(ofNanos(100_000)))
                .keepsEvents(false)
                .checkInterval(ofNanos(250_000))
                .beforeStart((unused, node) -> {
                    if (node.config().nodeId().value().equals("n1")) {
                        Clusters.memoryOf(node)
                                .messageLimits(MessageLimits.defaults().withBytesPerSecond(32_000));
                    }
                })
                .start();
        cluster.run(ofSeconds(10));
        final Topic<byte[]> status = Topic.bytes("status");
        final AtomicInteger received = new AtomicInteger();
        cluster.node("n2").messenger().subscribe(status, message -> received.incrementAndGet());
        final VirtualNode limited = cluster.node("n1");
        for (int i = 0; i < 150; i++) {
            limited.runAfter(ofMillis(20L * i), () -> limited.messenger().tell(NodeId.of("n2"), status, new byte[200]));
        }
        final Duration end = cluster.elapsed().plusSeconds(3);
        while (cluster.elapsed().compareTo(end) < 0) {
            publish(cluster);
        }
        assertEquals(150, received.get());
    }
}

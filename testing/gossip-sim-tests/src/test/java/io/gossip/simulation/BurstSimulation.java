package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.MessageLimits;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.Topic;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.time.SeededRandom;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** On an idle network without loss, no write of a burst waits for a gossip round. */
@Tag("long")
class BurstSimulation {
    private static final Topic<byte[]> TOPIC = Topic.bytes("burst");
    private static final int BURSTS = 20;

    /** Allows for three hops, each with a few pulls, while the transfers to several members share a congestion window. */
    private static final int MAX_ROUND_TRIPS = 20;

    /** A series of writes may wait 5 ms for its batch, and a long burst 6 ms for the spacing of pulls. */
    private static final Duration BATCHING = Duration.ofMillis(11);

    /** On both sides of a datagram, and of the 68 KiB up to which a write is sent in fragments. */
    private static final int[] LENGTHS = {8, 8, 8, 100, 700, 1_100, 1_500, 4_000, 4_000, 66_000, 72_000};

    private RandomGenerator random;
    private long published;
    private long received;

    static long[] seeds() {
        return Seeds.dear(2, 20);
    }

    private int oneOf(final int... values) {
        return values[random.nextInt(values.length)];
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldDeliverEachBurstWithinRoundTrips(final long seed) {
        random = new SeededRandom(seed);
        final int nodes = oneOf(2, 3, 5, 9, 12, 30);
        final Duration roundTrip = Duration.ofNanos(oneOf(100_000, 400_000, 1_000_000));
        final int writers = Math.min(nodes, oneOf(1, 2, 3));
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(nodes)
                .seed(seed)
                .keepsEvents(false)
                .link(LinkModel.fixed(roundTrip.dividedBy(2)))
                .checkInterval(roundTrip)
                .storeLimits(StoreLimits.defaults().withMaxValueLength(100_000))
                .messageLimits(MessageLimits.defaults().withEventBytes(4 << 20))
                .start();
        cluster.nodes().forEach(node -> node.messenger().subscribe(TOPIC, message -> received++));
        cluster.run(Duration.ofSeconds(12));

        final Duration limit = roundTrip.multipliedBy(MAX_ROUND_TRIPS).plus(BATCHING);
        for (int burst = 0; burst < BURSTS; burst++) {
            final List<String> operations = new ArrayList<>();
            for (int left = 2 + random.nextInt(7); left > 0; left--) {
                cluster.run(Duration.ofNanos(random.nextLong(3 * roundTrip.toNanos())));
                operations.add(operate(cluster.node("n" + random.nextInt(writers))));
            }
            final Duration slowest = cluster.await(
                    "all have the burst",
                    () -> received == published * nodes && cluster.views().allHoldTheSame(),
                    Clusters.LIMIT);
            assertTrue(
                    slowest.compareTo(limit) <= 0,
                    "slowest=" + slowest + " nodes=" + nodes + " roundTrip=" + roundTrip + " burst=" + operations);
            cluster.run(Duration.ofMillis(oneOf(50, 300, 1_000)));
        }
    }

    /** The last column is the traffic of release 7, in which every pull of a steady writer waited for a timeout. */
    @ParameterizedTest
    @CsvSource({"0, 10, 1882", "0, 1, 3390", "10000, 10, 1340", "10000, 1, 1601", "2000, 10, 322", "2000, 1, 315"})
    void shouldSkipVersionsWhenAWriterIsSteady(
            final int kilobits, final int everyMillis, final int kilobytesPerSecond) {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(5)
                .keepsEvents(false)
                .link(LinkModel.fixed(Duration.ofNanos(200_000)))
                .start();
        if (kilobits > 0) {
            cluster.nodes().forEach(node -> cluster.bandwidth(node.id().value(), Bandwidth.ofKilobits(kilobits)));
        }
        final StoreKey<byte[]> key = StoreKey.bytes("state");
        cluster.write("n0", key, new byte[1]);
        cluster.run(Duration.ofSeconds(12));
        final long before = bytesSent(cluster);
        for (int millis = 0; millis < 10_000; millis += everyMillis) {
            cluster.write("n0", key, new byte[4_000]);
            cluster.run(Duration.ofMillis(everyMillis));
        }
        final long rate = (bytesSent(cluster) - before) / 10_000;
        assertTrue(rate <= 1.15 * kilobytesPerSecond, "kilobytesPerSecond=" + rate);
    }

    private static long bytesSent(final VirtualCluster cluster) {
        return cluster.totalTraffic(Lane.BEST_EFFORT)
                .plus(cluster.totalTraffic(Lane.RELIABLE))
                .bytesSent();
    }

    /** Writes, removes or publishes, and returns a description. */
    private String operate(final VirtualNode writer) {
        final StoreKey<byte[]> key = StoreKey.bytes("k" + random.nextInt(4));
        final byte[] value = new byte[oneOf(LENGTHS)];
        final int kind = random.nextInt(6);
        if (kind == 0) {
            writer.store().removeSelf(key);
            return writer.id() + " removes";
        }
        if (kind <= 2) {
            writer.messenger().publish(TOPIC, value);
            published++;
            return writer.id() + " publishes " + value.length;
        }
        writer.store().updateSelf(key, value);
        return writer.id() + " writes " + value.length;
    }
}

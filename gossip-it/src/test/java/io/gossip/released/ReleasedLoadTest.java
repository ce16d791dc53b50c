package io.gossip.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.BackPressureException;
import io.gossip.Message;
import io.gossip.MessageListener;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.Topic;
import io.gossip.released.MixedCluster.Node;
import io.gossip.released.MixedCluster.Plan;
import io.gossip.sim.network.Bandwidth;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Much is written: where half of the members are of a release, it is no later anywhere than among nodes of the release alone. */
@Tag("long")
class ReleasedLoadTest {
    private static final StoreKey<byte[]> KEY = StoreKey.bytes("load");
    private static final Topic<Long> TOPIC = Topic.int64("load");
    private static final int VALUE_LENGTH = 64;
    /** By then all that was saved up is spent. */
    private static final int SETTLED_MS = 3_000;

    private static final long QUEUE_NS = 200_000_000;

    private ReleasedCore released;

    @BeforeEach
    void findRelease() throws IOException {
        released = ReleasedCore.of(ReleasedBuild.findOrSkip(Release.SECOND));
    }

    private static byte[] value(final long number) {
        final byte[] value = new byte[VALUE_LENGTH];
        ByteBuffer.wrap(value).putLong(number);
        return value;
    }

    /** Links of 130 kB/s take half of what a thousand writes a second need. */
    @ParameterizedTest(name = "{0} a ms, links of {1} B/s")
    @CsvSource({"1, 0", "10, 0", "1, 130000"})
    void shouldBeNoLaterWithThousandsOfWritesASecond(final int perMs, final long linkBytesPerSecond) {
        final Comparison late = new Comparison("ms by which values are late with " + perMs + ",000 writes a second");
        Comparison.forEachSeed(1, (isMixed, seed) -> {
            final MixedCluster cluster = new MixedCluster(released, isMixed, Plan.open(40, seed));
            if (linkBytesPerSecond > 0) {
                final Bandwidth link = new Bandwidth(linkBytesPerSecond, QUEUE_NS, 0);
                cluster.nodes.forEach(node -> cluster.network.network().faults().bandwidth(node.address(), link));
            }
            for (int ms = 0; ms < 6_000; ms++) {
                for (int i = ms * perMs; i < (ms + 1) * perMs; i++) {
                    cluster.nodes.get(i % cluster.nodes.size()).store().updateSelf(KEY, value(i));
                }
                cluster.network.run(Duration.ofMillis(1));
                if (ms >= SETTLED_MS && ms % 50 == 0) {
                    sample(cluster.nodes, ms, perMs, isMixed, late);
                }
            }
        });
        late.assertNoWorse(0.5, 0.99);
    }

    /** The owner of write number i is node i modulo all, so the first write that a value lacks is known by the value. */
    private static void sample(
            final List<Node> nodes, final int nowMs, final int perMs, final boolean isMixed, final Comparison late) {
        for (int owner = 0; owner < nodes.size(); owner++) {
            final NodeId id = nodes.get(owner).id();
            for (int observer = owner + 1; observer < owner + nodes.size(); observer += 3) {
                final Optional<byte[]> value =
                        nodes.get(observer % nodes.size()).store().value(id, KEY);
                final long next =
                        value.isEmpty() ? owner : ByteBuffer.wrap(value.get()).getLong() + nodes.size();
                late.add(isMixed, Math.max(0, nowMs - (double) next / perMs));
            }
        }
    }

    private record Missing(Node observer, NodeId owner) {}

    @Test
    void shouldSpreadNoLaterWhatAllWriteAtOnce() {
        final Comparison took = new Comparison("ms until all have what all of 100 write at once");
        Comparison.forEachSeed(1, (isMixed, seed) -> {
            final MixedCluster cluster = new MixedCluster(released, isMixed, Plan.open(100, seed));
            final List<Missing> missing = new ArrayList<>();
            for (final Node owner : cluster.nodes) {
                owner.store().updateSelf(KEY, value(1));
                cluster.nodes.forEach(observer -> missing.add(new Missing(observer, owner.id())));
            }
            int ms = 0;
            while (!missing.isEmpty()) {
                cluster.network.run(Duration.ofMillis(1));
                ms++;
                missing.removeIf(
                        one -> one.observer().store().value(one.owner(), KEY).isPresent());
            }
            took.add(isMixed, ms);
        });
        took.assertNoWorse(1);
    }

    private static final class Hearer implements MessageListener<Long> {
        private final List<Long> lateNs = new ArrayList<>();
        private final MixedCluster cluster;
        private long missed;

        Hearer(final MixedCluster cluster) {
            this.cluster = cluster;
        }

        @Override
        public void onMessage(final Message<Long> message) {
            lateNs.add(cluster.network.elapsed().toNanos() - message.value());
        }

        @Override
        public void onMissed(final NodeId from, final long atMost) {
            missed += atMost;
        }

        /** Waits for so many events to be heard by all. @return how long each took */
        List<Long> takeAll(final int count) {
            cluster.network.run(Duration.ofSeconds(5));
            assertEquals(0, missed);
            assertEquals(count * cluster.nodes.size(), lateNs.size());
            final List<Long> all = List.copyOf(lateNs);
            lateNs.clear();
            return all;
        }
    }

    /** {@return how many it can publish in that time, trying again and again} */
    private static int publish(final MixedCluster cluster, final Node node, final int spanMs, final int everyMs) {
        int count = 0;
        for (int ms = 0; ms < spanMs; ms += everyMs) {
            try {
                node.messenger().publish(TOPIC, cluster.network.elapsed().toNanos());
                count++;
            } catch (final BackPressureException e) {
                // There is room for the next one soon.
            }
            cluster.network.run(Duration.ofMillis(everyMs));
        }
        return count;
    }

    @Test
    void shouldPublishNoFewerEventsAndMissNone() {
        final Comparison spacing = new Comparison("ms for an event where one of 20 publishes all it can");
        final Comparison late = new Comparison("ms until an event is heard");
        Comparison.forEachSeed(1, (isMixed, seed) -> {
            final MixedCluster cluster = new MixedCluster(released, isMixed, Plan.open(20, seed));
            final Hearer hearer = new Hearer(cluster);
            cluster.nodes.forEach(node -> node.messenger().subscribe(TOPIC, hearer));
            // One of each build where they are mixed.
            for (final Node node : cluster.nodes.subList(0, 2)) {
                final int few = publish(cluster, node, 3_000, 60);
                hearer.takeAll(few).forEach(lateNs -> late.add(isMixed, lateNs / 1e6));
                final int most = publish(cluster, node, 9_000, 1);
                hearer.takeAll(most);
                spacing.add(isMixed, 9_000.0 / most);
            }
        });
        spacing.assertNoWorse(1);
        late.assertNoWorse(0.5, 0.99);
    }
}

package io.gossip.simulation;

import static java.time.Duration.ofSeconds;

import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A joiner loads 3 MB from their owner, while another member has only the first values. */
@Tag("long")
class DownloadSourceSimulation {
    private static final int VALUES = 20;

    /** The transfer takes 2.4 s on the joiner's link. A source that has nothing more would stall it for a further 5 s. */
    @ParameterizedTest
    @ValueSource(ints = {4, 6, 8, 10, 12, 14})
    void shouldKeepTheSourceThatHasMore(final int valuesInOlderCopy) {
        for (final long seed : Seeds.few(3)) {
            final VirtualCluster cluster = startWithOlderCopy(valuesInOlderCopy, seed);
            cluster.bandwidth("n2", Bandwidth.ofKilobits(10_000));

            awaitRecord(cluster, seed, ofSeconds(5));
        }
    }

    /** The owner's link alone would carry the record in 6 s. */
    @ParameterizedTest
    @ValueSource(ints = {6, 8, 10, 14, 18})
    void shouldReturnToTheOwnerWhenAFasterSourceHasNothingMore(final int valuesInOlderCopy) {
        for (final long seed : Seeds.few(5)) {
            final VirtualCluster cluster = startWithOlderCopy(valuesInOlderCopy, seed);
            cluster.share(Set.of("n0"), Set.of("n2")).bandwidth(Bandwidth.ofKilobits(4_000));

            awaitRecord(cluster, seed, ofSeconds(7));
        }
    }

    /** The first message to the remote joiner needs 12 s, and is sent before its distance is known. */
    @Test
    void shouldServeALocalJoinerWhenASlowOneTurnsOutToBeRemote() {
        for (final long seed : Seeds.few(5)) {
            final VirtualCluster cluster = VirtualCluster.builder()
                    .nodes(1)
                    .seed(seed)
                    .storeLimits(StoreLimits.defaults().withMaxValueLength(200_000))
                    .start();
            write(cluster, 0, VALUES);
            cluster.add("n1");
            cluster.link("n0", "n1", LinkModel.fixed(Duration.ofMillis(30)));
            cluster.share(Set.of("n0"), Set.of("n1")).bandwidth(Bandwidth.ofKilobits(100));
            cluster.run(ofSeconds(1));

            cluster.add("n2");
            cluster.share(Set.of("n0"), Set.of("n2")).bandwidth(Bandwidth.ofKilobits(8_000));

            awaitRecord(cluster, seed, ofSeconds(5));
        }
    }

    private static VirtualCluster startWithOlderCopy(final int values, final long seed) {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(2)
                .seedNodes(1)
                .seed(seed)
                .storeLimits(StoreLimits.defaults().withMaxValueLength(200_000))
                .start();
        write(cluster, 0, values);
        cluster.run(ofSeconds(3));
        cluster.share(Set.of("n0"), Set.of("n1")).bandwidth(Bandwidth.ofKilobits(500));
        write(cluster, values, VALUES);
        cluster.add("n2");
        return cluster;
    }

    private static void awaitRecord(final VirtualCluster cluster, final long seed, final Duration timeout) {
        cluster.await(
                "the record arrives, seed=" + seed,
                () -> cluster.node("n2")
                        .store()
                        .value(NodeId.of("n0"), key(VALUES - 1))
                        .isPresent(),
                timeout);
    }

    private static void write(final VirtualCluster cluster, final int from, final int toExclusive) {
        IntStream.range(from, toExclusive).forEach(i -> cluster.write("n0", key(i), new byte[150_000]));
    }

    private static StoreKey<byte[]> key(final int number) {
        return StoreKey.bytes("k" + number);
    }
}

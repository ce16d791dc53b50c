package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeHealth;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An owner has higher store limits than its readers, as during a rollout that raises them. */
class UnequalLimitsSimulation {
    private static final StoreLimits RAISED = StoreLimits.defaults().withMaxKeysPerOwner(16_384);
    private static final StoreKey<Long> SECOND = StoreKey.int64("second");
    private static final int PARTS = 1_500;

    private StoreLimits limits;
    private VirtualCluster cluster;
    private VirtualNode owner;

    static List<StoreLimits> tooLow() {
        return List.of(StoreLimits.defaults(), RAISED.withMaxValueLength(1_024), RAISED.withMaxMemory(2 << 20));
    }

    @Test
    void shouldKeepUpWhileTheLiveKeysFit() {
        start(RAISED.withMaxKeysPerOwner(101));
        int key = 0;
        for (long second = 1; second <= 130; second++) {
            for (int i = 0; i < 40; i++, key++) {
                owner.store().removeSelf(part(key - 100));
                owner.store().updateSelf(part(key), new byte[8]);
            }
            cluster.write("owner", SECOND, second);
            if (second == 100) {
                cluster.add("joiner");
            }
            cluster.run(Duration.ofSeconds(1));
            assertTrue(cluster.views().allHold("owner", SECOND, second), "second=" + second);
        }
    }

    @ParameterizedTest
    @MethodSource("tooLow")
    @Tag("long")
    void shouldBackOffAndLoadTheRecordWhenItHasShrunk(final StoreLimits low) {
        start(low);
        fill(owner, PARTS);
        cluster.run(Duration.ofSeconds(100));
        final long before = received();
        cluster.run(Duration.ofSeconds(100));
        assertTrue(received() - before < 100 * 5_000, "bytes=" + (received() - before));
        assertEquals(
                List.of("values-refused"),
                cluster.node("n0").gossiper().health().problems().stream()
                        .map(NodeHealth.Problem::code)
                        .toList());

        empty(owner);

        awaitLoad(3);
    }

    @ParameterizedTest
    @MethodSource("tooLow")
    @Tag("long")
    void shouldBackOffWhileTheOwnerKeepsWriting(final StoreLimits low) {
        start(low);
        fill(owner, PARTS);
        write(30);
        final long before = received();
        write(120);
        assertTrue(received() - before < 120 * 100_000, "bytes=" + (received() - before));

        empty(owner);

        awaitLoad(32);
    }

    @Test
    @Tag("long")
    void shouldLoadTheRecordWhenAnotherHasFreedMemory() {
        start(RAISED.withMaxMemory(4 << 20));
        limits = RAISED;
        final List<VirtualNode> others =
                IntStream.range(0, 8).mapToObj(i -> cluster.add("other" + i)).toList();
        for (final VirtualNode other : others) {
            fill(other, 180);
            cluster.run(Duration.ofSeconds(2));
        }
        fill(owner, 500);
        cluster.run(Duration.ofMinutes(2));
        assertFalse(cluster.views().allHoldTheSame());

        others.forEach(UnequalLimitsSimulation::empty);

        awaitLoad(5);
    }

    private void start(final StoreLimits ofReaders) {
        limits = ofReaders;
        cluster = VirtualCluster.builder()
                .nodes(2)
                .configure(node -> node.limits(limits))
                .start();
        limits = RAISED;
        owner = cluster.add("owner");
        limits = ofReaders;
        cluster.run(Duration.ofSeconds(2));
    }

    private void write(final int seconds) {
        for (long second = 0; second < seconds; second++) {
            cluster.write("owner", SECOND, second);
            cluster.run(Duration.ofSeconds(1));
        }
    }

    private void awaitLoad(final int seconds) {
        cluster.await("the record is loaded", cluster.views()::allHoldTheSame, Duration.ofSeconds(seconds));
    }

    private long received() {
        return cluster.traffic("n0", Lane.RELIABLE).bytesReceived()
                + cluster.traffic("n0", Lane.BEST_EFFORT).bytesReceived();
    }

    private static void fill(final VirtualNode node, final int parts) {
        node.store().updateSelf(batch -> IntStream.range(0, parts).forEach(i -> batch.put(part(i), new byte[2_000])));
    }

    private static void empty(final VirtualNode node) {
        node.store().updateSelf(batch -> IntStream.range(0, PARTS).forEach(i -> batch.remove(part(i))));
    }

    private static StoreKey<byte[]> part(final int number) {
        return StoreKey.bytes("part/" + number);
    }
}

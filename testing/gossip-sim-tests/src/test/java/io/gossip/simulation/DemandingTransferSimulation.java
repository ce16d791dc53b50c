package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipStore;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Transfers continue when direct memory is short, and when the owner's versions outrun {@code maxVersionJump}. */
class DemandingTransferSimulation {
    private static final int KEYS = 10_000;
    private static final int WRITES_PER_MILLI = 10_000;
    private static final int LATENCY_MILLIS = 40;

    @Test
    void shouldCompleteATransferWhenDirectMemoryIsShort() {
        final VirtualCluster cluster =
                VirtualCluster.builder().nodes("owner").seed(1).start();
        final AtomicInteger refusals = new AtomicInteger();
        cluster.failDirectMemory(() -> refusals.incrementAndGet() > 0);
        for (int i = 0; i < 10; i++) {
            cluster.write("owner", StoreKey.utf8("value-" + i), "x".repeat(50_000));
        }

        cluster.add("joiner");

        cluster.await(
                "the joiner has the record",
                () -> cluster.views().allHold("owner", StoreKey.utf8("value-9"), "x".repeat(50_000)),
                Duration.ofSeconds(2));
        assertEquals(1, refusals.get(), "each refusal blocks the protocol thread");
    }

    static int[] sizes() {
        return Seeds.isLong() ? new int[] {2, 4} : new int[] {2};
    }

    /** The record needs several messages, and the owner exceeds the limit between any two. Without a limit the lag is 315 ms. */
    @ParameterizedTest
    @MethodSource("sizes")
    @Tag("long")
    void shouldKeepADistantPeerCurrentWhenTheOwnerOutrunsTheVersionLimit(final int nodes) {
        final long lagMillis = longestLagMillis(nodes);

        assertTrue(lagMillis <= 2 * 315 + 4 * LATENCY_MILLIS, "lag=" + lagMillis);
    }

    private static long longestLagMillis(final int nodes) {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(nodes)
                .seed(1)
                .storeLimits(StoreLimits.defaults().withMaxKeysPerOwner(KEYS))
                .start();
        cluster.link("n1", LinkModel.fixed(Duration.ofMillis(LATENCY_MILLIS)));
        final GossipStore owner = cluster.node("n0").store();
        final List<StoreKey<Long>> keys =
                IntStream.range(0, KEYS).mapToObj(i -> StoreKey.int64("k" + i)).toList();
        keys.forEach(key -> owner.updateSelf(key, 0));
        cluster.run(Duration.ofSeconds(20));
        long longest = 0;
        for (long millis = 5; millis <= 1_500; millis += 5) {
            for (int i = 0; i < 5 * WRITES_PER_MILLI; i++) {
                owner.updateSelf(keys.get(i % KEYS), millis);
            }
            cluster.run(Duration.ofMillis(5));
            final long seen = cluster.node("n1")
                    .store()
                    .value(owner.nodeId(), keys.get(0))
                    .orElse(0L);
            longest = Math.max(longest, millis - seen);
        }
        return longest;
    }
}

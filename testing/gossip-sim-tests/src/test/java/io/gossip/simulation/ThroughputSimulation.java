package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All members overwrite 1,000 keys in turn at a fixed rate, with default settings. */
@Tag("long")
class ThroughputSimulation {
    private static final List<StoreKey<Long>> KEYS =
            IntStream.range(0, 1_000).mapToObj(i -> StoreKey.int64("k" + i)).toList();
    private static final long STEP_MICROS = 250;
    private static final long WARM_UP_MICROS = 2_000_000;
    private static final long END_MICROS = 3_000_000;

    private record Sample(VirtualNode reader, VirtualNode owner, StoreKey<Long> key, long writtenMicros) {
        boolean hasArrived() {
            return reader.store().value(owner.id(), key).orElse(-1L) >= writtenMicros;
        }
    }

    @Test
    void shouldSendEachWriteAtOnceWhenTheClusterIsSmall() {
        assertStaleness(3, 1_000, 2);
    }

    @ParameterizedTest
    @CsvSource({"16, 1000, 25", "64, 100, 50"})
    void shouldBatchInsteadOfQueueingWhenTheSendRateIsAtItsLimit(final int nodes, final int rate, final int millis) {
        assertStaleness(nodes, rate, millis);
    }

    private static void assertStaleness(final int size, final int writesPerSecond, final int maxP99Millis) {
        final VirtualCluster cluster =
                VirtualCluster.builder().nodes(size).seed(1).keepsEvents(false).start();
        cluster.run(Duration.ofSeconds(15));
        final List<VirtualNode> nodes = List.copyOf(cluster.nodes());
        final Random random = new Random(1);
        final List<Sample> open = new ArrayList<>();
        final List<Long> ages = new ArrayList<>();
        int writes = 0;
        for (long micros = 0; micros < END_MICROS || !open.isEmpty(); micros += STEP_MICROS) {
            assertTrue(micros < 2 * END_MICROS, "some writes have not arrived");
            for (; writes < micros * writesPerSecond * size / 1_000_000; writes++) {
                final VirtualNode owner = nodes.get(writes % size);
                final StoreKey<Long> key = KEYS.get(writes / size % KEYS.size());
                owner.store().updateSelf(key, micros);
                if (micros >= WARM_UP_MICROS && micros < END_MICROS) {
                    open.add(new Sample(nodes.get((writes + 1 + random.nextInt(size - 1)) % size), owner, key, micros));
                }
            }
            cluster.run(Duration.ofNanos(1_000 * STEP_MICROS));
            final long nowMicros = micros + STEP_MICROS;
            open.removeIf(sample -> sample.hasArrived() && ages.add(nowMicros - sample.writtenMicros()));
        }
        Collections.sort(ages);
        final long p99 = ages.get(ages.size() * 99 / 100);
        final String result = size + " nodes, " + writesPerSecond + " writes/s each: median "
                + ages.get(ages.size() / 2) + " µs, 99th percentile " + p99 + " µs";
        System.out.println(result);
        assertTrue(p99 <= 1_000L * maxP99Millis, result);
    }
}

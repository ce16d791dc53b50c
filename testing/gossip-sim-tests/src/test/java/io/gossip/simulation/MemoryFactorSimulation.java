package io.gossip.simulation;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.sim.VirtualCluster;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The manual says to allow three times the data in {@code maxMemory}. */
class MemoryFactorSimulation {
    private static final int VALUE_LENGTH = 10_000;
    private static final int ENTRY_OVERHEAD = 50;

    @ParameterizedTest
    @CsvSource({"200, 3", "200, 3.5", "500, 3", "500, 3.5"})
    void shouldAcceptALargeBatchOfARunningMember(final int values, final double factor) {
        final long maxMemory = (long) (factor * values * (VALUE_LENGTH + ENTRY_OVERHEAD));
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(2)
                .storeLimits(StoreLimits.defaults().withMaxMemory(maxMemory))
                .start();
        cluster.write("n1", StoreKey.utf8("role"), "loader");
        cluster.run(ofSeconds(2));

        cluster.node("n1").store().updateSelf(batch -> {
            IntStream.range(0, values).forEach(i -> batch.put(StoreKey.bytes("k" + i), new byte[VALUE_LENGTH]));
        });
        cluster.run(ofSeconds(10));

        assertEquals(values + 1, cluster.node("n0").store().storeKeys().size());
    }
}

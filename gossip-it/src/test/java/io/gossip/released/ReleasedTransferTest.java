package io.gossip.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeAddress;
import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.Bandwidth;
import io.gossip.spi.Lane;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** After an interruption, a node of a release requests a record in one message. This build answers even if no message can hold it. */
@Tag("long")
class ReleasedTransferTest {
    private static final StoreKey<Long> LAST = StoreKey.int64("last");
    private static final String READER = "10.9.9.1:7946";

    @ParameterizedTest
    @MethodSource(Release.SWEEP)
    void shouldCompleteTheTransferToAReleasedReaderWhenItWasInterrupted(final Release release) throws IOException {
        final VirtualCluster cluster = VirtualCluster.builder().nodes(1).seed(1).start();
        cluster.bandwidth("n0", Bandwidth.ofKilobits(100_000));
        final VirtualMember reader =
                ReleasedCore.of(ReleasedBuild.findOrSkip(release)).newMember();
        reader.join(cluster, "old", READER);
        cluster.run(Duration.ofSeconds(10));
        for (int i = 0; i < 120; i++) {
            cluster.write("n0", StoreKey.bytes("k" + i), new byte[10_000]);
        }
        cluster.write("n0", LAST, 1L);
        cluster.await(
                "the transfer is under way",
                () -> cluster.traffic("n0", Lane.RELIABLE).bytesSent() > 100_000,
                Duration.ofSeconds(5));

        cluster.network().faults().partition(Set.of(NodeAddress.parse(READER)));
        cluster.run(Duration.ofSeconds(20));
        assertEquals(Map.of(), reader.store().values(LAST));
        cluster.network().faults().heal();

        cluster.await(
                "the reader has the record",
                () -> reader.store().value(cluster.node("n0").id(), LAST).isPresent(),
                Duration.ofSeconds(30));
    }
}

package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipIntervals;
import io.gossip.Gossiper;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what a joiner reads after {@code awaitRecords}, when its seed has an outdated copy of a record. */
class FirstRecordsSimulation {
    private static final StoreKey<String> FLAG = StoreKey.utf8("flag");
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final VirtualCluster cluster = VirtualCluster.builder().nodes(5).start();

    private void settleWithWriterAt(final int delayMs) {
        cluster.link("n4", LinkModel.fixed(Duration.ofMillis(delayMs)));
        cluster.write("n4", FLAG, "old");
        cluster.run(Duration.ofSeconds(15));
    }

    private Gossiper writeAndJoin() {
        cluster.write("n4", FLAG, "new");
        return cluster.add("joiner").gossiper();
    }

    private static String flag(final Gossiper node) {
        return node.value(NodeId.of("n4"), FLAG).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"40, 0", "1, 200", "40, 200"})
    void shouldReadWhatAMemberWroteJustBeforeTheJoin(final int delayMs, final int largeValues) {
        settleWithWriterAt(delayMs);
        for (int i = 0; i < largeValues; i++) {
            cluster.write("n4", StoreKey.bytes("key-" + i), new byte[3_000]);
        }
        final Gossiper joiner = writeAndJoin();

        assertTrue(joiner.awaitRecords(LIMIT));

        assertEquals("new", flag(joiner));
    }

    @Test
    void shouldAcceptTheCopyWhenTheCallCannotWaitAnyLonger() {
        settleWithWriterAt(200);
        final Gossiper joiner = writeAndJoin();

        assertTrue(joiner.awaitRecords(Duration.ofMillis(100)));
        assertTrue(joiner.awaitRecords(Duration.ZERO));
        final List<Boolean> inListener = new ArrayList<>();
        joiner.subscribe(event -> inListener.add(joiner.awaitRecords(LIMIT)));
        cluster.run(Duration.ofMillis(1));
        assertEquals(Set.of(true), Set.copyOf(inListener));
        assertEquals("old", flag(joiner));

        assertTrue(joiner.awaitRecords(LIMIT));
        assertEquals("new", flag(joiner));
    }

    @Test
    void shouldAcceptTheCopyWhenTheOwnerDoesNotAnswerForAProbeInterval() {
        settleWithWriterAt(1);
        final Gossiper joiner = writeAndJoin();
        cluster.cut("n4", "joiner");
        final GossipIntervals intervals = joiner.configuration().node().intervals();
        final Duration start = cluster.elapsed();

        assertTrue(joiner.awaitRecords(LIMIT));

        final long beyondNs = cluster.elapsed().minus(start).toNanos() - intervals.probeIntervalNs();
        assertTrue(beyondNs >= 0 && beyondNs <= 2 * intervals.tickNs(), "beyondNs=" + beyondNs);
    }
}

package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.MessageLimits;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LinkModel;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An explicit {@code bytesPerSecond} also limits the packets that bypass the send queue. */
@Tag("long")
class RequestCeilingSimulation {
    private static final int RATE = 4_000;
    private static final int PEERS = 16;
    private static final Duration LATENCY = Duration.ofMillis(1);

    @Test
    void shouldLimitProbesAndPingsWhenMembersAreSilent() {
        assertWithinRate((load, peer) -> load.ask("n0", peer, 1, 1_000));
    }

    @Test
    void shouldLimitReceiptsWhenManyMembersWaitForAHandler() {
        assertWithinRate((load, peer) -> load.keepOpen(peer, "n0", 1, 40));
    }

    /** The load needs under two thirds of the rate. If copies hold up receipts, each end makes the other send more copies. */
    @Test
    void shouldConfirmLongLettersWhileTheirCopiesUseUpTheRate() {
        for (int seed = 1; seed <= 5; seed++) {
            final VirtualCluster cluster = RequestLoad.start(VirtualCluster.builder()
                    .nodes(3)
                    .seed(seed)
                    .link(LinkModel.fixed(Duration.ofMillis(5)).withLoss(0.12))
                    .messageLimits(MessageLimits.defaults().withBytesPerSecond(16_384)));
            final RequestLoad load = new RequestLoad(cluster).serve("n0", 4_000, 20);
            for (int i = 0; i < 300; i++) {
                load.ask("n1", "n0", 4_000, 5_000);
                cluster.run(Duration.ofMillis(400));
            }

            load.assertAllAnswered();
        }
    }

    private static void assertWithinRate(final BiConsumer<RequestLoad, String> requests) {
        final long membership = bytesInASecond((load, peer) -> {});
        final long sent = bytesInASecond(requests) - membership;

        // The full bucket and one second of the rate. Repetitions may overdraw it at a quarter of the rate.
        assertTrue(sent > RATE / 2 && sent <= 2 * RATE + RATE / 4, "sent=" + sent);
    }

    private static long bytesInASecond(final BiConsumer<RequestLoad, String> requests) {
        final VirtualCluster cluster = RequestLoad.start(VirtualCluster.builder()
                .nodes(1 + PEERS)
                .link(LinkModel.fixed(LATENCY))
                .messageLimits(MessageLimits.defaults().withBytesPerSecond(RATE)));
        final RequestLoad load = new RequestLoad(cluster).serve("n0", 1, 2_000);
        final long before = cluster.traffic("n0", Lane.BEST_EFFORT).bytesSent();
        for (int i = 1; i <= PEERS; i++) {
            requests.accept(load, "n" + i);
        }
        // The peers pause before a request reaches them. They then send no pings, whose acks the rate does not cover.
        cluster.run(LATENCY.dividedBy(2));
        for (int i = 1; i <= PEERS; i++) {
            cluster.pause("n" + i);
        }
        cluster.run(Duration.ofSeconds(1));
        return cluster.traffic("n0", Lane.BEST_EFFORT).bytesSent() - before;
    }
}

package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeCounter;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LatencyShape;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests whose direct path is cut are repeated if they are lost, and hardly at all if their relay is only slow. */
@Tag("long")
class RelayCopiesSimulation {
    private static final LinkModel SLOW = latency(160);

    private VirtualCluster cluster;
    private RequestLoad load;

    // The sums over the seeds of a test.
    private long answers;
    private long copies;

    private static LinkModel latency(final int millis) {
        return LinkModel.lan().withLatency(ofMillis(millis), ofNanos(millis * 1_100_000L));
    }

    private void start(final int relays, final long seed) {
        cluster = RequestLoad.start(
                VirtualCluster.builder().nodes(2 + relays).seed(seed).link(latency(2)));
        load = new RequestLoad(cluster).serve("n1", 1, 0);
    }

    private void cutAndAsk(final int length, final int open) {
        cluster.cut("n0", "n1");
        cluster.cut("n1", "n0");
        load.keepOpen("n0", "n1", length, open);
    }

    private void measure(final Duration period) {
        answers -= load.count(RequestLoad.ANSWERED);
        copies -= repeated();
        cluster.run(period);
        answers += load.count(RequestLoad.ANSWERED);
        copies += repeated();
    }

    private long repeated() {
        return cluster.node("n0").node().counters().value(NodeCounter.QUESTIONS_REPEATED);
    }

    private void assertCopiesOfAtMost(final int percent) {
        assertTrue(answers > 0 && 100 * copies <= percent * answers, "answers=" + answers + " copies=" + copies);
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000, 1_500})
    void shouldSendRequestsAboutOnceWhenTheOnlyRelayIsSlowerThanTheirTimeoutForLosses(final int length) {
        for (final long seed : Seeds.few(8)) {
            start(1, seed);
            cluster.link("n2", SLOW);
            cluster.run(ofSeconds(5));
            cutAndAsk(length, 20);
            cluster.run(ofSeconds(4));

            measure(ofSeconds(8));
        }
        assertCopiesOfAtMost(5);
    }

    /**
     * The reliable lane repairs its losses by itself, so they only delay the requests. In 48 seeds, the rows need 2 and 9 % of
     * copies on average, and on release 12 they need 11 and 28 %. The limits lie halfway between.
     */
    @ParameterizedTest(name = "the other relay is narrow: {0}")
    @CsvSource({"false, 6", "true, 18"})
    void shouldSendLongRequestsAboutOnceBesideALossyRelay(final boolean isOtherNarrow, final int maxPercent) {
        for (final long seed : Seeds.few(8)) {
            start(2, seed);
            cluster.link("n2", latency(2).withLoss(0.05));
            if (isOtherNarrow) {
                cluster.bandwidth("n3", Bandwidth.ofKilobits(128));
            } else {
                cluster.link("n3", latency(40));
            }
            cluster.run(ofSeconds(5));
            cutAndAsk(1_500, 300);
            cluster.run(ofSeconds(4));

            measure(ofSeconds(8));
        }
        assertCopiesOfAtMost(maxPercent);
    }

    /** The relays have no queue, so a congestion window that took their jitter for one would starve the requests. */
    @Test
    void shouldAnswerNearlyAllRequestsWhenTheRelaysHaveJitterAndLoss() {
        for (final long seed : Seeds.dear(6, 20)) {
            cluster = VirtualCluster.builder()
                    .nodes(4)
                    .seed(seed)
                    .link(latency(10))
                    .keepsEvents(false)
                    .start();
            load = new RequestLoad(cluster).serve("n1", 1, 0);
            for (final String relay : List.of("n2", "n3")) {
                cluster.link(
                        relay,
                        LinkModel.of(ofMillis(10), ofMillis(150), LatencyShape.UNIFORM)
                                .withLoss(0.05));
            }
            cluster.run(ofSeconds(12));
            cluster.cut("n0", "n1");
            cluster.cut("n1", "n0");
            cluster.run(ofSeconds(5));

            for (int i = 0; i < 4_000; i++) {
                load.ask("n0", "n1", 1_000, 3_000);
                cluster.run(ofMillis(5));
            }
            load.awaitEnd();

            final long answered = load.count(RequestLoad.ANSWERED);
            assertTrue(answered >= 3_960, "seed=" + seed + " answered=" + answered);
        }
    }

    /** Two relays deliver a single request in half the time of the third, but lose three of five. */
    @Test
    void shouldNotReturnToALossyRelayWhenItDeliversOneRequestQuickly() {
        for (final long seed : Seeds.few(8)) {
            start(3, seed);
            for (final String lossy : List.of("n2", "n3")) {
                linkBothWays("n0", lossy, LinkModel.lan().withLoss(0.2));
                linkBothWays("n1", lossy, latency(40).withLoss(0.2));
            }
            linkBothWays("n0", "n1", latency(40));
            linkBothWays("n0", "n4", latency(20));
            linkBothWays("n1", "n4", latency(60));
            cluster.run(ofSeconds(5));
            cutAndAsk(1_000, 20);
            cluster.run(ofSeconds(4));

            measure(ofSeconds(8));
        }
        assertCopiesOfAtMost(5);
    }

    /** Twenty open requests get about 60 answers a second through the slow relay, and over 400 through the fast one. */
    @Test
    void shouldReturnToAFastRelayAfterItsOutage() {
        for (final long seed : Seeds.few(6)) {
            start(2, seed);
            cluster.link("n2", latency(10));
            cluster.link("n3", latency(80));
            cluster.run(ofSeconds(3));
            cutAndAsk(1_000, 20);
            cluster.run(ofSeconds(3));
            cluster.cut("n2", "n1");
            cluster.run(ofMillis(1_500));
            cluster.mend("n2", "n1");
            cluster.run(ofSeconds(5));

            answers = 0;
            measure(ofSeconds(1));
            assertTrue(answers > 250, "seed=" + seed + " answers=" + answers);
        }
    }

    private void linkBothWays(final String one, final String other, final LinkModel link) {
        cluster.link(one, other, link);
        cluster.link(other, one, link);
    }

    /** Twenty open requests get about 30 answers a second through a slow relay, and over 300 through the fast one. */
    @ParameterizedTest
    @ValueSource(ints = {1_000, 1_500})
    void shouldFindTheFastRelayWhenTheRouteBecomesSlow(final int length) {
        final long[] seeds = Seeds.few(8);
        int late = 0;
        for (final long seed : seeds) {
            start(4, seed);
            cluster.cut("n5", "n1");
            cutAndAsk(length, 20);
            cluster.run(ofSeconds(1));
            List.of("n2", "n3", "n4").forEach(relay -> cluster.link(relay, SLOW));
            cluster.mend("n5", "n1");
            cluster.run(ofSeconds(6));

            answers = 0;
            measure(ofSeconds(1));
            late += answers < 150 ? 1 : 0;
        }
        // The search draws its relays at random.
        assertTrue(late <= seeds.length / 8, "late=" + late);
    }

    /** The pings of the first relay are fast. Through it, the open requests get fewer than 70 answers a second. */
    @Test
    void shouldLeaveARelayWhosePathToThePeerIsSlow() {
        for (final long seed : Seeds.few(3)) {
            start(2, seed);
            cluster.link("n2", "n1", SLOW);
            cluster.link("n1", "n2", SLOW);
            cluster.cut("n3", "n1");
            cutAndAsk(1_000, 20);
            cluster.run(ofSeconds(4));
            cluster.mend("n3", "n1");
            cluster.run(ofSeconds(6));

            answers = 0;
            measure(ofSeconds(1));
            assertTrue(answers > 150, "seed=" + seed + " answers=" + answers);
        }
    }

    /** The requester is far from both relays, so the narrow one delivers its oldest request before a copy of that can arrive. */
    @Test
    void shouldLeaveANarrowRelayWithALongQueueBeforeRequestsTimeOut() {
        for (final long seed : Seeds.few(8)) {
            start(2, seed);
            cluster.network().modelTcp();
            cluster.bandwidth("n2", Bandwidth.ofKilobits(480));
            cluster.link("n0", latency(40));
            cluster.run(ofSeconds(5));
            cluster.cut("n3", "n1");
            cutAndAsk(1_500, 300);
            cluster.run(ofSeconds(1));
            cluster.mend("n3", "n1");

            load.assertAllAnswered();
        }
    }

    /** The answers arrive directly. Ten open requests get about 50 a second through the narrow relay, and over 200 through the other. */
    @Test
    void shouldLeaveANarrowRelayWhenOnlyTheRequestsAreCut() {
        for (final long seed : Seeds.few(4)) {
            start(2, seed);
            cluster.link("n2", latency(20));
            cluster.bandwidth("n3", Bandwidth.ofKilobits(480));
            cluster.cut("n2", "n1");
            cluster.run(ofSeconds(5));
            cluster.cut("n0", "n1");
            load.keepOpen("n0", "n1", 1_000, 10);
            cluster.run(ofSeconds(1));
            cluster.mend("n2", "n1");
            cluster.run(ofSeconds(6));

            answers = 0;
            measure(ofSeconds(1));
            assertTrue(answers > 150, "seed=" + seed + " answers=" + answers);
        }
    }

    /** Direct answers follow copies that the other relay has lost, and the peer can repeat its own letters through that relay. */
    @Test
    void shouldSendHardlyAnyRequestsToARelayThatOnlyReachesTheRequester() {
        for (final long seed : Seeds.few(8)) {
            start(2, seed);
            cluster.link("n2", LinkModel.lan().withLatency(ofMillis(100), ofMillis(200)));
            cluster.cut("n3", "n1");
            cluster.run(ofSeconds(5));
            cluster.cut("n0", "n1");
            load.keepOpen("n0", "n1", 1_500, 20);
            cluster.run(ofSeconds(4));

            measure(ofSeconds(12));
        }
        assertCopiesOfAtMost(3);
    }

    @Test
    void shouldSearchLessOftenWhenTheFastRelayDoesNotReachThePeer() {
        for (final long seed : Seeds.few(4)) {
            start(2, seed);
            cluster.link("n2", SLOW);
            cluster.cut("n3", "n1");
            cluster.run(ofSeconds(5));
            cutAndAsk(100, 2);
            cluster.run(ofSeconds(20));

            measure(ofSeconds(30));
        }
        assertCopiesOfAtMost(10);
    }

    /** No later request can reveal these losses, and one probe after another would need several seconds. */
    @Test
    void shouldRepeatABurstAtOnceThatTheOnlyRelayHasLost() {
        for (final long seed : Seeds.few(4)) {
            start(1, seed);
            cutAndAsk(100, 1);
            cluster.run(ofSeconds(1));
            load.awaitEnd();

            cluster.cut("n2", "n1");
            for (int i = 0; i < 200; i++) {
                load.ask("n0", "n1", 100, 1_000);
            }
            cluster.run(ofMillis(10));
            cluster.mend("n2", "n1");

            load.assertAllAnswered();
        }
    }

    /** The last requests of a batch are all repeated ones, so no fresh round trip corrects a wait that their losses have lengthened. */
    @Test
    void shouldUsuallyAnswerAWholeBatchInTimeWhenTheRelayIsLossy() {
        int lead = 0;
        for (final long seed : Seeds.few(9)) {
            cluster = RequestLoad.start(
                    VirtualCluster.builder().nodes(3).seed(seed).link(latency(40)));
            load = new RequestLoad(cluster).serve("n1", 100, 0);
            cluster.link(latency(40).withLoss(0.1));
            cluster.cut("n0", "n1");
            cluster.cut("n1", "n0");
            cluster.run(ofSeconds(5));

            for (int i = 0; i < 300; i++) {
                load.ask("n0", "n1", 500, 5_000);
            }
            load.awaitEnd();

            lead += load.count(RequestLoad.ANSWERED) == 300 ? 1 : -1;
        }
        assertTrue(lead > 0, "most batches have lost a request");
    }
}

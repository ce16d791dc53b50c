package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeCounter;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.Arrays;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A channel that overflows a queue falls below the default rate. Jitter, a longer path and random loss are not taken for an overflow. */
@Tag("long")
class RequestOverflowSimulation {
    private static final int MEMBERS = 6;
    private static final LinkModel STEADY = LinkModel.fixed(Duration.ofMillis(5));
    private static final LinkModel JITTER = STEADY.withLatency(Duration.ofMillis(5), Duration.ofMillis(30));

    private final VirtualCluster cluster =
            RequestLoad.start(VirtualCluster.builder().nodes(MEMBERS).seed(1).link(STEADY));
    private final RequestLoad load = new RequestLoad(cluster).serve("n1", 1, 0);

    @Test
    void shouldAnswerAllRequestsOverALinkOfHalfTheDefaultRate() {
        cluster.bandwidth("n0", Bandwidth.ofKilobits(2_000).withQueue(Duration.ofMillis(50)));
        load.keepOpen("n0", "n1", 1_000, 64);
        cluster.run(Duration.ofSeconds(15));

        load.assertAllAnswered();
    }

    /** The median counts, because one seed in seven exceeds a quarter. Without the hysteresis in {@code OverflowDetector}, all exceed two thirds. */
    @Test
    void shouldRepeatFewerThanAQuarterOfTheRequestsOnceAnOverflowIsDetected() {
        final double[] shares = LongStream.of(Seeds.few(9))
                .mapToDouble(RequestOverflowSimulation::measureShareOfCopies)
                .sorted()
                .toArray();

        assertTrue(shares[shares.length / 2] < 0.25, () -> Arrays.toString(shares));
    }

    private static double measureShareOfCopies(final long seed) {
        final VirtualCluster narrow = RequestLoad.start(
                VirtualCluster.builder().nodes(MEMBERS).seed(seed).link(STEADY));
        final RequestLoad steady = new RequestLoad(narrow).serve("n1", 1, 0);
        narrow.bandwidth("n0", Bandwidth.ofKilobits(2_000).withQueue(Duration.ofMillis(20)));
        steady.keepOpen("n0", "n1", 1_000, 200);
        narrow.run(Duration.ofSeconds(4));
        final long before = narrow.node("n0").node().counters().value(NodeCounter.QUESTIONS_REPEATED);
        steady.reset();
        narrow.run(Duration.ofSeconds(15));
        steady.assertAllAnswered();

        final long copies = narrow.node("n0").node().counters().value(NodeCounter.QUESTIONS_REPEATED) - before;
        return (double) copies / steady.count(RequestLoad.ANSWERED);
    }

    /** Among this many members, the requests usually begin before the first probe of their recipient. */
    @Test
    void shouldStopOverflowingALongQueueOnAPathThatNoProbeHasMeasured() {
        final LinkModel link = LinkModel.lan().withLatency(Duration.ofMillis(20), Duration.ofMillis(21));
        for (final long seed : Seeds.few(6)) {
            final VirtualCluster large =
                    VirtualCluster.builder().nodes(24).seed(seed).link(link).start();
            large.run(Duration.ofSeconds(3));
            large.bandwidth("n7", Bandwidth.ofKilobits(2_000));
            final RequestLoad steady = new RequestLoad(large).serve("n1", 1, 0);
            steady.keepOpen("n7", "n1", 1_000, 200);
            large.run(Duration.ofSeconds(4));
            final long before = large.node("n7").node().counters().value(NodeCounter.QUESTIONS_REPEATED);
            steady.reset();

            large.run(Duration.ofSeconds(8));

            final long copies = large.node("n7").node().counters().value(NodeCounter.QUESTIONS_REPEATED) - before;
            assertTrue(copies < steady.count(RequestLoad.ANSWERED) / 10, "seed=" + seed + " copies=" + copies);
        }
    }

    /** A third of all attempts fail, so all copies of a request are lost about once in 30,000 requests. */
    @Test
    void shouldAnswerNearlyAllRequestsOverALongLossyPathThatNoProbeHasMeasured() {
        final LinkModel distant = LinkModel.fixed(Duration.ofMillis(40));
        for (final long seed : Seeds.few(3)) {
            final VirtualCluster relayed = VirtualCluster.builder()
                    .nodes(MEMBERS)
                    .seed(seed)
                    .link(distant)
                    .start();
            relayed.cut("n1", "n2");
            relayed.cut("n2", "n1");
            relayed.run(Duration.ofSeconds(15));
            final RequestLoad steady = new RequestLoad(relayed).serve("n1", 1, 0);
            relayed.link(distant.withLoss(0.1));
            for (int i = 0; i < 3_000; i++) {
                steady.ask("n2", "n1", 1_000, 5_000);
                relayed.run(Duration.ofMillis(5));
            }

            // A sender that takes random loss for an overflow falls behind by 200 requests or more.
            final long timely = steady.count(RequestLoad.ANSWERED);
            assertTrue(timely >= 2_900, "seed=" + seed + " timely=" + timely);
            steady.awaitEnd();
            final long answered = steady.count(RequestLoad.ANSWERED);
            assertTrue(answered >= 2_990, "seed=" + seed + " answered=" + answered);
        }
    }

    /** The queue takes only a few of the answers that arrive together. */
    @Test
    void shouldSpreadTheCopiesOfABurstThatKeepsOverflowingATinyQueue() {
        cluster.link(LinkModel.fixed(Duration.ofMillis(35)));
        cluster.bandwidth("n0", Bandwidth.ofKilobits(1_000).withQueue(Duration.ofMillis(10)));
        cluster.run(Duration.ofSeconds(30));
        load.serve("n2", 300, 0);
        for (int i = 0; i < 80; i++) {
            load.ask("n0", "n2", 1, 3_000);
        }

        load.assertAllAnswered();
    }

    @Test
    void shouldSendABurstAtOnceDespiteJitter() {
        cluster.link(JITTER);
        for (int server = 2; server < MEMBERS; server++) {
            load.serve("n" + server, 1, 0);
        }
        for (int burst = 0; burst < 6; burst++) {
            for (int i = 0; i < 400; i++) {
                load.ask("n0", "n" + (1 + i % (MEMBERS - 1)), 1_000, 100);
            }
            cluster.run(Duration.ofSeconds(3));
        }

        load.assertAllAnswered();
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.03})
    void shouldNotSlowAPathWithJitterWhenOthersOverflow(final double loss) {
        cluster.link("n1", JITTER.withLoss(loss));
        final RequestLoad overload = new RequestLoad(cluster);
        for (int narrow = 2; narrow < MEMBERS; narrow++) {
            cluster.bandwidth("n" + narrow, Bandwidth.ofKilobits(128).withQueue(Duration.ofMillis(100)));
            overload.serve("n" + narrow, 1, 0);
        }
        for (int i = 0; i < 1_250; i++) {
            load.ask("n0", "n1", 1_000, 2_000);
            load.ask("n0", "n1", 1_000, 2_000);
            overload.ask("n0", "n" + (2 + i % (MEMBERS - 2)), 1_000, 2_000);
            cluster.run(Duration.ofMillis(12));
        }

        load.assertAllAnswered();
    }

    @Test
    void shouldSustainMostOfTheDefaultRateWhenThePathBecomesLongerAndLossy() {
        load.ask("n0", "n1", 1_000, 3_000);
        cluster.run(Duration.ofSeconds(1));
        cluster.link(LinkModel.fixed(Duration.ofMillis(10)).withLoss(0.1));
        for (int i = 0; i < 6_000; i++) {
            load.ask("n0", "n1", 1_000, 3_000);
            cluster.run(Duration.ofMillis(3));
        }

        load.assertAllAnswered();
    }
}

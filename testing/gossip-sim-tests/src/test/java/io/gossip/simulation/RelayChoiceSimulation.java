package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeCounter;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** When another relay replaces the route of requests whose direct path is cut. */
@Tag("long")
class RelayChoiceSimulation {
    private static final LinkModel LINK = LinkModel.fixed(Duration.ofMillis(10));

    private VirtualCluster cluster;
    private RequestLoad load;

    static long[] seeds() {
        return Seeds.few(8);
    }

    private void start(final long seed) {
        cluster = RequestLoad.start(VirtualCluster.builder().nodes(5).seed(seed).link(LINK));
        load = new RequestLoad(cluster);
        cluster.cut("n0", "n1");
        cluster.cut("n1", "n0");
    }

    private void askSteadily(final int count, final int length, final int timeoutMillis) {
        for (int i = 0; i < count; i++) {
            load.ask("n0", "n1", length, timeoutMillis);
            cluster.run(Duration.ofMillis(50));
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldKeepTheOnlyFastRelayDespiteLoss(final long seed) {
        start(seed);
        load.serve("n1", 4_000, 0);
        cluster.link(LINK.withLoss(0.03));
        cluster.bandwidth("n3", Bandwidth.ofKilobits(256).withQueue(Duration.ofMillis(500)));
        cluster.bandwidth("n4", Bandwidth.ofKilobits(256).withQueue(Duration.ofMillis(500)));
        cluster.run(Duration.ofSeconds(10));

        askSteadily(300, 4_000, 5_000);

        load.assertAllAnswered();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldAnswerShortAndLongRequestsWhenTwoOfThreeRelaysAreNarrow(final long seed) {
        startWithTwoNarrowRelays(seed);

        askLongAndShort(60, 5_000);

        load.assertAllAnswered();
    }

    /**
     * Without a search, about one run in twenty stays with the narrow relays for so long that requests fail. The search draws at random, so it
     * can still come too late, but in less than one run of a hundred.
     */
    @Test
    void shouldAlmostAlwaysFindTheWideRelayInTime() {
        final long[] seeds = Seeds.few(200);
        int late = 0;
        for (final long seed : seeds) {
            startWithTwoNarrowRelays(seed);

            askLongAndShort(30, 5_000);

            load.awaitEnd();
            late += load.count(RequestLoad.ANSWERED) < 6 * 30 ? 1 : 0;
        }
        assertTrue(late <= seeds.length / 100, "late=" + late);
    }

    private void startWithTwoNarrowRelays(final long seed) {
        start(seed);
        load.serve("n1", 1, 0);
        cluster.link(LinkModel.fixed(Duration.ofMillis(1)).withLoss(0.03));
        cluster.bandwidth("n3", Bandwidth.ofKilobits(256).withQueue(Duration.ofMillis(500)));
        cluster.bandwidth("n4", Bandwidth.ofKilobits(256).withQueue(Duration.ofMillis(500)));
    }

    /**
     * The narrow relays are the best for short requests, but need over a second to pass on a long one. Losses on the wide relay make a few
     * long requests late too. If both lanes shared a route, about a fifth would be.
     */
    @Test
    void shouldNotLetShortRequestsLeadLongOnesToANarrowRelay() {
        final int rounds = 60;
        int late = 0;
        for (final long seed : seeds()) {
            start(seed);
            load.serve("n1", 1, 0);
            cluster.link(LinkModel.fixed(Duration.ofMillis(1)));
            cluster.link("n2", LINK.withLoss(0.03));
            cluster.bandwidth("n3", Bandwidth.ofKilobits(256).withQueue(Duration.ofMillis(500)));
            cluster.bandwidth("n4", Bandwidth.ofKilobits(256).withQueue(Duration.ofMillis(500)));
            askLongAndShort(40, 5_000);
            load.reset();
            askLongAndShort(rounds, 1_000);
            load.awaitEnd();
            late += 6 * rounds - load.count(RequestLoad.ANSWERED);
        }

        assertTrue(late <= seeds().length * rounds / 10, "late=" + late);
    }

    /** Sends one long request with the given timeout and five short ones in each round. */
    private void askLongAndShort(final int rounds, final int timeoutMillis) {
        for (int i = 0; i < rounds; i++) {
            load.ask("n0", "n1", 20_000, timeoutMillis);
            askSteadily(5, 1, 5_000);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldNotOverloadTheNarrowLinkOfThePeerInSearchOfAFasterRelay(final long seed) {
        start(seed);
        load.serve("n1", 1, 0);
        cluster.bandwidth("n1", Bandwidth.ofKilobits(256));

        for (int i = 0; i < 30; i++) {
            load.ask("n0", "n1", 20_000, 5_000);
            cluster.run(Duration.ofMillis(1_350));
        }

        load.assertAllAnswered();
    }

    /** A lossy relay loses more than half of the round trips. Random losses decide when it is replaced, so the bound is for the mean. */
    @Test
    void shouldPreferADistantRelayToLossyOnes() {
        long copies = 0;
        for (final long seed : seeds()) {
            start(seed);
            load.serve("n1", 1, 0);
            cluster.link("n2", LinkModel.fixed(Duration.ofMillis(30)));
            cluster.link("n3", LINK.withLoss(0.2));
            cluster.link("n4", LINK.withLoss(0.2));

            askSteadily(400, 1_000, 5_000);

            load.assertAllAnswered();
            copies += cluster.node("n0").node().counters().value(NodeCounter.QUESTIONS_REPEATED);
        }
        assertTrue(copies < seeds().length * 400L / 4, "copies=" + copies);
    }

    /**
     * The queues of slow relays reduce the congestion window. If the faster relay inherited it, over a third of the runs would stay below half
     * of the default rate, which carries about 2,300 of these requests in five seconds. The search is random, so a few runs still do.
     */
    @Test
    void shouldReturnToTheDefaultRateOnAFasterRelay() {
        final long[] seeds = Seeds.few(60);
        final long slow = LongStream.of(seeds)
                .filter(seed -> countAnswersAfterAFastRelayAppears(seed) < 2_300 / 2)
                .count();

        assertTrue(slow <= seeds.length / 5, "slow=" + slow);
    }

    private int countAnswersAfterAFastRelayAppears(final long seed) {
        start(seed);
        load.serve("n1", 1, 0);
        for (final String slow : List.of("n3", "n4")) {
            cluster.bandwidth(slow, Bandwidth.ofKilobits(2_000));
            cluster.link(slow, LinkModel.fixed(Duration.ofMillis(150)));
        }
        cluster.cut("n0", "n2");
        load.keepOpen("n0", "n1", 1_000, 200);
        cluster.run(Duration.ofSeconds(2));
        final int before = load.count(RequestLoad.ANSWERED);

        cluster.mend("n0", "n2");
        cluster.run(Duration.ofSeconds(5));
        return load.count(RequestLoad.ANSWERED) - before;
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldReplaceAFrozenRelayWithinAFewRoundTrips(final long seed) {
        start(seed);
        load.serve("n1", 1, 0);
        askSteadily(40, 100, 5_000);
        final VirtualNode relay = Collections.max(
                cluster.nodes(),
                Comparator.comparingLong(node -> node.node().counters().value(NodeCounter.MESSAGES_FORWARDED)));
        cluster.pause(relay.id().value());

        askSteadily(40, 100, 400);

        load.assertAllAnswered();
    }
}

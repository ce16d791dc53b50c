package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NoAnswer;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualClusterBuilder;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.swarm.SteadyLoad;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Loads of several megabytes a second, with default limits, are disturbed once. */
@Tag("long")
class LoadRecoverySimulation {
    private VirtualCluster cluster;

    private SteadyLoad start(final int servers, final LinkModel link, final SteadyLoad.Shape shape) {
        return start(VirtualCluster.builder().link(link), servers, shape);
    }

    private SteadyLoad start(final VirtualClusterBuilder builder, final int servers, final SteadyLoad.Shape shape) {
        cluster = RequestLoad.start(builder.nodes(6));
        cluster.network().modelTcp();
        return new SteadyLoad(
                cluster,
                List.of(cluster.node("n0")),
                List.copyOf(cluster.nodes()).subList(1, 1 + servers),
                shape);
    }

    private static void assertRecovers(final SteadyLoad load, final int rate) {
        load.run(rate, ofSeconds(10));
        final SteadyLoad.Outcome outcome = load.sample(rate);

        assertEquals(Map.of(), outcome.failures);
        assertTrue(outcome.longestMillis < 500, "longestMillis=" + outcome.longestMillis);
    }

    @ParameterizedTest
    @CsvSource({"ALL, 20000, 100", "FIRST, 20000, 100", "FOR_EACH, 20000, 100", "FIRST, 100, 20000"})
    void shouldLetARecipientCatchUpAfterItsPause(final SteadyLoad.Call call, final int length, final int answerLength) {
        final SteadyLoad load = start(5, LinkModel.lan(), new SteadyLoad.Shape(call, length, answerLength, 20));
        load.run(100, ofSeconds(3));

        cluster.pause("n1");
        load.run(100, ofMillis(300));
        cluster.resume("n1");

        assertRecovers(load, 100);
    }

    @Test
    void shouldDeliverAnswersAgainWhenAStallHasOverflowedTheCache() {
        final SteadyLoad load =
                start(1, LinkModel.fixed(ofMillis(10)), new SteadyLoad.Shape(SteadyLoad.Call.ONE, 100, 20_000, 5));
        load.run(300, ofSeconds(5));

        load.stall(ofSeconds(1));
        final SteadyLoad.Outcome stalled = load.run(300, ofSeconds(1));

        assertRecovers(load, 300);
        // The answers of the stall exceed queueBytes, which still bounds the memory.
        assertEquals(Set.of(NoAnswer.ANSWER_LOST), stalled.failures.keySet());
    }

    @ParameterizedTest
    @CsvSource({"FIRST, 10000, 150", "FOR_EACH, 20000, 150", "FIRST, 1000, 1000"})
    void shouldRecoverQuorumReadsWhoseAnswersExceedTheDefaultRate(
            final SteadyLoad.Call call, final int answerLength, final int rate) {
        final LinkModel link = LinkModel.lan().withLatency(ofMillis(20), ofMillis(22));
        final SteadyLoad load = start(3, link, new SteadyLoad.Shape(call, 100, answerLength, 2));
        load.run(rate, ofSeconds(3));

        cluster.pause("n1");
        load.run(rate, ofSeconds(1));
        cluster.resume("n1");

        assertRecovers(load, rate);
    }

    /** The members that the pause has put ahead must not fall behind in turn, or the rate warnings would never end. */
    @Test
    void shouldEndTheRateWarningsAfterAShortPause() {
        final SteadyLoad.Shape shape = new SteadyLoad.Shape(SteadyLoad.Call.FIRST, 100, 20_000, 20);
        for (final long seed : Seeds.few(4)) {
            final SteadyLoad load =
                    start(VirtualCluster.builder().link(LinkModel.lan()).seed(seed), 5, shape);
            load.run(100, ofSeconds(3));

            cluster.pause("n1");
            load.run(100, ofMillis(300));
            cluster.resume("n1");

            assertRecovers(load, 100);
        }
    }

    /** The answers fill 72 % of the link, and one late round trip must not cost all credit. */
    @Test
    void shouldDrainABacklogOnABusyLink() {
        final SteadyLoad load = start(1, LinkModel.lan(), new SteadyLoad.Shape(SteadyLoad.Call.ONE, 1_000, 60_000, 2));
        cluster.bandwidth("n1", Bandwidth.ofKilobits(100_000));
        load.run(145, ofSeconds(2));

        load.run(5 * 145, ofMillis(150));

        assertRecovers(load, 145);
    }

    /** The requests fill 60 % of the link, and each takes 16 ms to pass it. */
    @Test
    void shouldExceedTheDefaultRateWhenARequestTakesLongToTransfer() {
        final SteadyLoad load = start(1, LinkModel.lan(), new SteadyLoad.Shape(SteadyLoad.Call.ONE, 20_000, 100, 2));
        cluster.bandwidth("n0", Bandwidth.ofKilobits(10_000));

        assertRecovers(load, 36);
    }

    /** Such a member is near, so the failure detector gives its path no base round trip. */
    @ParameterizedTest
    @CsvSource({"3", "4"})
    void shouldExceedTheDefaultRateToAMemberThatIsSomeMillisecondsAway(final int latencyMillis) {
        final SteadyLoad load =
                start(1, latency(latencyMillis), new SteadyLoad.Shape(SteadyLoad.Call.ONE, 1_000, 100, 5));

        assertRecovers(load, 1_000);
    }

    /** Each request takes 16 ms to pass the link, and the round trip adds 8 ms. The default rate carries 25 a second. */
    @Test
    void shouldNotCountTheRoundTripOfANearMemberAsTransferTime() {
        final SteadyLoad load = start(1, latency(4), new SteadyLoad.Shape(SteadyLoad.Call.ONE, 20_000, 100, 2));
        cluster.bandwidth("n0", Bandwidth.ofKilobits(10_000));

        assertRecovers(load, 36);
    }

    /** The load fills 42 % of the links. In a backlog, each receipt waits behind an answer. */
    @Test
    void shouldRecoverWhenRequestsAndAnswersAreBothLong() {
        final SteadyLoad load = start(1, latency(3), new SteadyLoad.Shape(SteadyLoad.Call.ONE, 60_000, 60_000, 2));
        cluster.bandwidth("n0", Bandwidth.ofKilobits(100_000));
        cluster.bandwidth("n1", Bandwidth.ofKilobits(100_000));
        load.run(87, ofSeconds(5));

        cluster.pause("n1");
        load.run(87, ofMillis(500));
        cluster.resume("n1");

        load.run(87, ofSeconds(5));
        assertRecovers(load, 87);
    }

    /** The requests and the answers each fill nearly three quarters of the callers' links, and the server has one default rate for all. */
    @ParameterizedTest
    @CsvSource({"2, 2000, 830", "3, 5000, 510", "3, 20000, 128"})
    void shouldRecoverWhenSeveralCallersFillTheirLinksInBothDirections(
            final int callers, final int length, final int rate) {
        cluster =
                RequestLoad.start(VirtualCluster.builder().link(LinkModel.lan()).nodes(callers + 1));
        cluster.network().modelTcp();
        final List<VirtualNode> nodes = List.copyOf(cluster.nodes());
        final SteadyLoad load = new SteadyLoad(
                cluster,
                nodes.subList(1, nodes.size()),
                nodes.subList(0, 1),
                new SteadyLoad.Shape(SteadyLoad.Call.ONE, length, length, 5));
        nodes.forEach(node -> cluster.bandwidth(node.id().value(), Bandwidth.ofKilobits(10_000)));
        cluster.bandwidth("n0", Bandwidth.ofKilobits(100_000));
        load.run(rate, ofSeconds(5));

        cluster.pause("n0");
        load.run(rate, ofMillis(1_500));
        cluster.resume("n0");

        load.run(rate, ofSeconds(5));
        assertRecovers(load, rate);
    }

    private static LinkModel latency(final int millis) {
        return LinkModel.lan().withLatency(ofMillis(millis), ofNanos(millis * 1_100_000L));
    }

    /** The default rate suffices for n2, whose link is narrow, but not for all members. */
    @Test
    void shouldRecoverBesideANarrowLinkWhenTheCallerWaitsForAll() {
        final SteadyLoad load = start(5, LinkModel.lan(), new SteadyLoad.Shape(SteadyLoad.Call.ALL, 20_000, 100, 20));
        cluster.bandwidth("n2", Bandwidth.ofKilobits(10_000));
        load.run(15, ofSeconds(5));

        cluster.pause("n0");
        load.run(15, ofMillis(1_500));
        cluster.resume("n0");

        assertRecovers(load, 15);
    }

    /** Jitter causes needless copies, and the receipt of the original then arrives just after the copy has left. */
    @Test
    void shouldKeepItsCreditWhenAReceiptFollowsACopyClosely() {
        final SteadyLoad load = start(
                1,
                LinkModel.lan().withLatency(ofMillis(60), ofMillis(67)),
                new SteadyLoad.Shape(SteadyLoad.Call.ONE, 100, 1_000, 50));
        load.run(1_000, ofSeconds(5));

        cluster.pause("n1");
        load.run(1_000, ofMillis(300));
        cluster.resume("n1");

        assertRecovers(load, 1_000);
    }

    /** Without a relay, the pause causes direct copies. The receipts of their originals must not make the link seem faster than it is. */
    @Test
    void shouldRecoverWhenTheReceiptsOfLongLettersFollowTheirCopiesClosely() {
        cluster =
                RequestLoad.start(VirtualCluster.builder().link(LinkModel.lan()).nodes(2));
        cluster.network().modelTcp();
        final SteadyLoad load = new SteadyLoad(
                cluster,
                List.of(cluster.node("n0")),
                List.of(cluster.node("n1")),
                new SteadyLoad.Shape(SteadyLoad.Call.ONE, 5_000, 5_000, 2));
        cluster.bandwidth("n0", Bandwidth.ofKilobits(1_000_000));
        cluster.bandwidth("n1", Bandwidth.ofKilobits(100_000));
        load.run(1_500, ofSeconds(1));

        cluster.pause("n0");
        load.run(1_500, ofMillis(160));
        cluster.resume("n0");

        assertRecovers(load, 1_500);
    }

    @Test
    void shouldRecoverLongAnswersOnALongPathWhenTheCallerWaitsForAll() {
        final SteadyLoad load =
                start(5, LinkModel.fixed(ofMillis(30)), new SteadyLoad.Shape(SteadyLoad.Call.ALL, 100, 5_000, 20));
        load.run(400, ofSeconds(8));
        cluster.pause("n1");
        load.run(400, ofMillis(600));
        cluster.resume("n1");
        assertRecovers(load, 400);
    }

    /** The backlog of the pause briefly puts dozens of requests into the handlers, which are not slow for that. */
    @Test
    void shouldRecoverWhenHandlersWorkOnManyRequestsInParallel() {
        final SteadyLoad load = start(5, LinkModel.lan(), new SteadyLoad.Shape(SteadyLoad.Call.ALL, 1_000, 100, 40));
        load.run(600, ofSeconds(3));
        cluster.pause("n1");
        load.run(600, ofMillis(600));
        cluster.resume("n1");
        assertRecovers(load, 600);
    }
}

package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Messenger;
import io.gossip.NodeCounter;
import io.gossip.Topic;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests and acknowledgements keep to a relay that works while their direct path is cut, and return to that path afterwards. */
class RequestRouteSimulation {
    private static final LinkModel REMOTE = LinkModel.fixed(Duration.ofMillis(35));

    private static void cut(final VirtualCluster cluster, final String one, final String other) {
        cluster.cut(one, other);
        cluster.cut(other, one);
    }

    private static void askSteadily(
            final VirtualCluster cluster, final RequestLoad load, final int length, final int timeoutMillis) {
        for (int i = 0; i < 10; i++) {
            load.ask("n0", "n1", length, timeoutMillis);
            cluster.run(Duration.ofMillis(50));
        }
    }

    @Test
    void shouldAcknowledgeEventsAroundACut() {
        final VirtualCluster cluster =
                RequestLoad.start(VirtualCluster.builder().nodes(5));
        cut(cluster, "n0", "n1");
        cluster.run(Duration.ofSeconds(30));
        final Messenger publisher = cluster.node("n0").messenger();
        int published = 0;
        for (int i = 0; i < 1_000 && published < 1_000; i++) {
            published += RequestLoad.publishUntilFull(publisher);
            cluster.run(Duration.ofMillis(5));
        }
        final CompletableFuture<Boolean> reached =
                publisher.spread(Duration.ofSeconds(5)).reached(1.0);
        cluster.run(Duration.ofSeconds(5));

        assertTrue(published >= 1_000, "published=" + published);
        assertTrue(reached.getNow(false));
    }

    /** Only n8 reaches both sides. The timeout leaves no time for a second attempt. */
    @Test
    void shouldTakeTheRelayOfTheFailureDetectorAtOnce() {
        final VirtualCluster cluster =
                RequestLoad.start(VirtualCluster.builder().nodes(9).link(REMOTE));
        final RequestLoad load = new RequestLoad(cluster).serve("n1", 1, 0);
        for (int even = 0; even < 8; even += 2) {
            for (int odd = 1; odd < 8; odd += 2) {
                cut(cluster, "n" + even, "n" + odd);
            }
        }
        cluster.run(Duration.ofMinutes(1));

        askSteadily(cluster, load, 100, 150);

        load.assertAllAnswered();
    }

    @Test
    void shouldLearnOfACutAndOfItsEndAlthoughTheFirstRequestsExpire() {
        final VirtualCluster cluster =
                RequestLoad.start(VirtualCluster.builder().nodes(5).link(REMOTE));
        final RequestLoad load = new RequestLoad(cluster).serve("n1", 1, 0);
        cut(cluster, "n0", "n1");
        askSteadily(cluster, load, 100, 200);
        assertTrue(load.count("SILENT") > 0);
        load.reset();
        askSteadily(cluster, load, 100, 200);
        load.assertAllAnswered();

        cluster.heal();
        askSteadily(cluster, load, 100, 200);
        askSteadily(cluster, load, 100, 100);
        load.assertAllAnswered();
    }

    @Test
    void shouldSendAOneWayMessageBehindTheRequestsOnADetour() {
        final VirtualCluster cluster =
                RequestLoad.start(VirtualCluster.builder().nodes(3).link(REMOTE));
        final RequestLoad load = new RequestLoad(cluster).serve("n1", 1, 0);
        final List<Long> heard = new ArrayList<>();
        final VirtualNode server = cluster.node("n1");
        server.messenger()
                .subscribe(
                        Topic.utf8("note"),
                        note -> heard.add(server.node().counters().value(NodeCounter.QUESTIONS_HEARD)));
        cluster.cut("n1", "n0");
        askSteadily(cluster, load, 100, 1_000);

        load.ask("n0", "n1", 100, 1_000);
        cluster.node("n0").messenger().tell(server.id(), Topic.utf8("note"), "");

        load.assertAllAnswered();
        assertEquals(List.of(11L), heard);
    }

    @ParameterizedTest(name = "{0} nodes")
    @ValueSource(ints = {2, 3})
    void shouldRelayRequestsThatAreTooLongForThePathAndNotDelayOthers(final int nodes) {
        final VirtualCluster cluster =
                RequestLoad.start(VirtualCluster.builder().nodes(nodes));
        final RequestLoad load = new RequestLoad(cluster).serve("n1", 1, 0);
        cluster.narrow("n0", "n1", 900);
        for (int i = 0; i < 200; i++) {
            load.ask("n0", "n1", 1_000, 2_000);
            cluster.run(Duration.ofMillis(5));
            load.ask("n0", "n1", 1, 500);
            cluster.run(Duration.ofMillis(5));
        }

        load.awaitEnd();
        assertEquals(nodes == 2 ? 200 : 400, load.count(RequestLoad.ANSWERED));
    }

    /** Relayed answers arrive before any timer here, so no probe finds the direct path. */
    @Test
    void shouldLeaveTheRelayWhenALocalCutEnds() {
        final VirtualCluster cluster =
                RequestLoad.start(VirtualCluster.builder().nodes(3));
        final RequestLoad load = new RequestLoad(cluster).serve("n1", 1, 0);
        cut(cluster, "n0", "n1");
        askSteadily(cluster, load, 100, 1_000);
        cluster.heal();
        askSteadily(cluster, load, 100, 1_000);
        final long forwarded = cluster.node("n2").node().counters().value(NodeCounter.MESSAGES_FORWARDED);

        askSteadily(cluster, load, 100, 1_000);

        load.assertAllAnswered();
        assertEquals(forwarded, cluster.node("n2").node().counters().value(NodeCounter.MESSAGES_FORWARDED));
    }

    /** A long request is repeated only after about half a second, so it does not wait until the cut is certain. */
    @Test
    void shouldRelayALongRequestOnceAProbeHasNeededARelay() {
        final VirtualCluster cluster =
                RequestLoad.start(VirtualCluster.builder().nodes(3));
        final RequestLoad load = new RequestLoad(cluster).serve("n1", 1, 0);
        cut(cluster, "n0", "n1");
        cluster.run(Duration.ofSeconds(4));

        load.ask("n0", "n1", 60_000, 5_000);
        cluster.run(Duration.ofMillis(50));

        assertEquals(1, load.count(RequestLoad.ANSWERED));
    }
}

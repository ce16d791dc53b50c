package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.GossipEvent;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The suspicion of a distant member can end before this node's own check of it does. */
class RemoteDeathSimulation {
    private static VirtualCluster start(final long seed) {
        final VirtualCluster cluster =
                VirtualCluster.builder().nodes(6).seed(seed).start();
        cluster.link("n5", LinkModel.lan().withLatency(ofMillis(40), ofMillis(44)));
        cluster.run(ofSeconds(15));
        return cluster;
    }

    /** Returns the result on each node, in the order of their ids. */
    private static List<Boolean> spreadFromAll(final VirtualCluster cluster) {
        final List<CompletableFuture<Boolean>> results = new ArrayList<>();
        for (final VirtualNode node : cluster.nodes()) {
            node.store().updateSelf(StoreKey.int64("key"), 1L);
            results.add(node.messenger().spread(ofMinutes(1)).reached(1));
        }
        cluster.await("all calls end", () -> results.stream().allMatch(CompletableFuture::isDone), ofSeconds(61));
        return results.stream().map(CompletableFuture::join).toList();
    }

    @Test
    @Tag("long")
    void shouldSpreadOnAllMembersExceptTheOneThatIsCutOff() {
        for (final long seed : Seeds.few(30)) {
            final VirtualCluster cluster = start(seed);
            cluster.partition("n5");

            assertEquals(List.of(true, true, true, true, true, false), spreadFromAll(cluster), "seed=" + seed);
        }
    }

    @Test
    void shouldNotSpreadInAMinorityWhoseMembersAnswerEachOther() {
        for (final long seed : Seeds.dear(2, 40)) {
            final VirtualCluster cluster = start(seed);
            cluster.partition("n4", "n5");

            assertEquals(List.of(true, true, true, true, false, false), spreadFromAll(cluster), "seed=" + seed);
        }
    }

    /** The first broadcasts to the remote member are abandoned before their acks arrive, which must not pass for a congested path. */
    @Test
    void shouldReportAFailureToARemoteMemberSoonAfterABusyStart() {
        final StoreKey<Long> progress = StoreKey.int64("progress");
        for (final long seed : Seeds.few(6)) {
            final VirtualCluster cluster = VirtualCluster.builder()
                    .nodes(5)
                    .seed(seed)
                    .seedNodes(5)
                    .beforeStart((all, node) -> all.link("n4", LinkModel.fixed(ofMillis(40))))
                    .start();
            for (long value = 0; value < 60; value++) {
                for (final VirtualNode node : cluster.nodes()) {
                    node.store().updateSelf(progress, value);
                }
                cluster.run(ofMillis(5));
            }
            cluster.run(ofMillis(2_700));

            cluster.pause("n3");

            cluster.await("n3 is DOWN", () -> cluster.views().allSee("n3", NodeStatus.DOWN), ofMillis(3_500));
        }
    }

    /** The node suspects only a few of its peers, and its link returns around the time at which it declares the first of them dead. */
    @Test
    @Tag("long")
    void shouldConfirmNoFailureThatItsOwnOutageHasCaused() {
        for (final long seed : Seeds.few(5)) {
            final VirtualCluster cluster = VirtualCluster.builder()
                    .nodes(30)
                    .seed(seed)
                    .link(LinkModel.fixed(ofMillis(4)))
                    .start();
            final VirtualNode node = cluster.node("n9");
            cluster.run(ofSeconds(5));
            final List<NodeId> confirmed = new ArrayList<>();
            node.gossiper().subscribe(event -> {
                if (event instanceof GossipEvent.MemberFailed && !node.isFailureUnconfirmed(event.node())) {
                    confirmed.add(event.node());
                }
            });

            cluster.interfaceDown("n9");
            cluster.await(
                    "a verdict", () -> node.node().counters().value(NodeCounter.MEMBERS_FAILED) > 0, ofMinutes(1));
            cluster.interfaceUp("n9");
            cluster.run(ofSeconds(5));

            assertEquals(List.of(), confirmed, "seed=" + seed);
        }
    }
}

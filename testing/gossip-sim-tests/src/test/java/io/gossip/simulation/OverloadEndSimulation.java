package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LinkModel;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A node infers an overload from the late answers of its only local peer, n1. Its other peer, n2, is remote and healthy. */
class OverloadEndSimulation {
    private static final Question<String, String> ECHO = Question.utf8("echo");
    private static final StoreKey<String> KEY = StoreKey.utf8("key");

    private static VirtualCluster start(final boolean isPeerSlow) {
        final VirtualCluster cluster =
                VirtualCluster.builder().link(LinkModel.fixed(ofMillis(10))).start();
        connectLocalPeer(cluster, LinkModel.lan());
        cluster.run(ofSeconds(10));
        connectLocalPeer(cluster, isPeerSlow ? LinkModel.fixed(ofMillis(110)) : LinkModel.lan());
        cluster.run(ofSeconds(30));
        return cluster;
    }

    private static void connectLocalPeer(final VirtualCluster cluster, final LinkModel link) {
        cluster.link("n0", "n1", link);
        cluster.link("n1", "n0", link);
    }

    /** Returns by how many writes n2 is behind on average, 40 s after n1 has died. */
    private static double lagAfterDeath(final VirtualCluster cluster) {
        cluster.crash("n1");
        cluster.run(ofSeconds(40));
        final int writes = 1_500;
        double sum = 0;
        for (int i = 0; i < writes; i++) {
            cluster.write("n0", KEY, i + " ".repeat(200));
            cluster.run(ofMillis(2));
            sum += i
                    - Integer.parseInt(cluster.node("n2")
                            .store()
                            .value(NodeId.of("n0"), KEY)
                            .orElse("0")
                            .strip());
        }
        return sum / writes;
    }

    @Test
    void shouldWriteAtTheUsualRateWhenTheSlowPeerHasDied() {
        final double usual = lagAfterDeath(start(false));

        assertEquals(usual, lagAfterDeath(start(true)), usual / 2);
    }

    @Test
    void shouldTestThePathToAPromptPeerWhileAnotherIsSlow() {
        assertLongRequestPassesBlackHole(start(true));
    }

    @Test
    void shouldTestThePathToAPromptPeerWhileAnotherRegionIsCongested() {
        final VirtualCluster cluster =
                VirtualCluster.builder().link(LinkModel.fixed(ofMillis(10))).start();
        cluster.run(ofSeconds(10));
        cluster.link("n1", "n0", LinkModel.fixed(ofMillis(700)));
        cluster.run(ofSeconds(30));

        assertLongRequestPassesBlackHole(cluster);
    }

    private static void assertLongRequestPassesBlackHole(final VirtualCluster cluster) {
        cluster.narrow("n0", "n2", 1_232);
        cluster.narrow("n1", "n2", 1_232);
        cluster.node("n2").messenger().answer(ECHO, asked -> asked.answer("done"));

        final CompletableFuture<String> answer =
                cluster.node("n0").messenger().ask(NodeId.of("n2"), ECHO, "x".repeat(5_000), ofSeconds(30));
        cluster.run(ofSeconds(30));

        assertEquals("done", answer.getNow("no answer"));
    }
}

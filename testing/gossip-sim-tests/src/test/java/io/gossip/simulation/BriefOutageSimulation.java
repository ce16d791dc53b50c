package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.GossipIntervals;
import io.gossip.NodeCounter;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LinkModel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node suspects its peers while it is off the network. They must be able to refute that after its return. */
@Tag("long")
class BriefOutageSimulation {
    /** The pings of a check take a small part of this probe interval, and a suspicion lasts for 20 s. */
    private static final GossipIntervals INTERVALS = GossipIntervals.lan()
            .withProbeInterval(ofMillis(2_500))
            .withSuspicionAlpha(2)
            .withSuspicionBeta(4);

    @Test
    void shouldDeclareNoPeerDownAfterItsOwnOutage() {
        for (final long seed : Seeds.few(40)) {
            final VirtualCluster cluster = VirtualCluster.builder()
                    .nodes(8)
                    .seed(seed)
                    .intervals(INTERVALS)
                    .link(LinkModel.fixed(ofMillis(80)))
                    .start();
            cluster.run(ofSeconds(40));

            cluster.interfaceDown("n4");
            cluster.run(ofMillis(6_000 + 100 * (seed % 40)));
            cluster.interfaceUp("n4");
            cluster.run(ofSeconds(25));

            assertEquals(0, cluster.node("n4").node().counters().value(NodeCounter.MEMBERS_FAILED), "seed=" + seed);
        }
    }
}

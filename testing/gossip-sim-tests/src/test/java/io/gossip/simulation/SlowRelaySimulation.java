package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipEvent;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LinkModel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member that is reached only through a relay with a long path. */
@Tag("long")
class SlowRelaySimulation {
    /** The round trip from the relay to the member exceeds the probe interval. */
    @Test
    void shouldRarelySuspectAMemberWhoseOnlyRelayIsSlow() {
        for (final long seed : Seeds.few(3)) {
            final VirtualCluster cluster = VirtualCluster.builder()
                    .nodes(3)
                    .seed(seed)
                    .link(LinkModel.fixed(ofMillis(40)))
                    .start();
            cluster.run(ofSeconds(30));
            cluster.link("n1", "n2", LinkModel.fixed(ofMillis(300)));
            cluster.link("n2", "n1", LinkModel.fixed(ofMillis(300)));
            cluster.cut("n0", "n2");
            cluster.cut("n2", "n0");
            cluster.run(ofSeconds(30));
            final long before = suspicions(cluster);

            cluster.run(ofSeconds(60));

            // One doubling of the check is forgiven each minute, and there are at most three.
            final long added = suspicions(cluster) - before;
            assertTrue(added <= 3, "seed=" + seed + " suspicions=" + added);
        }
    }

    private static long suspicions(final VirtualCluster cluster) {
        return cluster.events("n0").stream()
                .filter(seen -> seen.event() instanceof GossipEvent.MemberSuspected)
                .count();
    }
}

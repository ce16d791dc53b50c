package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;

import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.sim.VirtualCluster;
import org.junit.jupiter.api.Test;

/** A process is killed before its only peer has opened the connection that monitors it, but after that peer has probed its port. */
class KillAfterJoinSimulation {
    @Test
    void shouldNotWaitForTheToleratedPauseWhenAProcessIsKilledRightAfterItsJoin() {
        for (int lifetimeMs = 1; lifetimeMs <= 100; lifetimeMs += 10) {
            final VirtualCluster cluster = VirtualCluster.builder()
                    .nodes(1)
                    .toleratedPause(ofSeconds(30))
                    .start();
            cluster.add("new");
            while (!cluster.node("n0").store().view().members().containsKey(NodeId.of("new"))) {
                cluster.run(ofNanos(50_000));
            }
            cluster.run(ofMillis(lifetimeMs));

            cluster.crash("new");

            cluster.await(
                    "the joiner is DOWN, lifetimeMs=" + lifetimeMs,
                    () -> cluster.views().allSee("new", NodeStatus.DOWN),
                    ofSeconds(1));
        }
    }
}

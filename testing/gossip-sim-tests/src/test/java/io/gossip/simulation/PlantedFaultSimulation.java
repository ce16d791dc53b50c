package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeStatus;
import io.gossip.Topic;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.swarm.Phase;
import io.gossip.sim.swarm.Swarm;
import io.gossip.sim.swarm.SwarmRun;
import io.gossip.sim.swarm.Workload;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Plants faults that the swarm test does not know of, which its checks must notice. */
class PlantedFaultSimulation {
    @Test
    void shouldFailWhenANodeSendsABriefStorm() {
        final Topic<Long> topic = Topic.int64("storm");

        assertFails("n0 has sent", Swarm.withoutWrites().withPacketBound(), Phase.PROGRESS, run -> {
            final VirtualNode node = run.cluster().node("n0");
            for (int i = 0; i < 1_000; i++) {
                node.runAfter(Duration.ofNanos(300_000L * i), () -> node.messenger()
                        .tell(run.repaired().get(1).id(), topic, 0L));
            }
        });
    }

    @Test
    void shouldFailWhenAMinorityStaysUp() {
        assertFails("is UP without a majority", Swarm.withoutWrites(), Phase.HEALED, run -> {
            for (final VirtualNode node : run.repaired()) {
                run.repaired().stream().filter(peer -> !peer.equals(node)).forEach(peer -> node.store()
                        .updateNodeStatus(peer.id(), NodeStatus.UP));
            }
        });
    }

    private static void assertFails(
            final String symptom, final Swarm swarm, final Phase when, final Consumer<SwarmRun> fault) {
        final Swarm faulty = swarm.withNodes(3).with(run -> new Workload() {
            @Override
            public void onPhase(final Phase phase) {
                if (phase == when) {
                    fault.accept(run);
                }
            }
        });

        final String message =
                assertThrows(AssertionError.class, () -> faulty.run(1)).getMessage();

        assertTrue(message.contains(symptom), message);
    }
}

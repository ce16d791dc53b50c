package io.gossip.sim.swarm;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeId;
import io.gossip.Topic;
import io.gossip.sim.VirtualNode;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The swarm's packet bound notices a storm of 1,000 packets in 0.3 s. */
class PacketCheckSimulation {
    @ParameterizedTest
    @CsvSource({"FAULTS, 0", "FAULTS, 5", "PROGRESS, 0", "PROGRESS, 20"})
    void shouldFailWhenANodeSendsABriefStorm(final Phase phase, final int operations) {
        final String message = assertThrows(AssertionError.class, () -> checkStorm(phase, operations))
                .getMessage();

        assertTrue(message.startsWith("n0 has sent"), message);
    }

    @Test
    void shouldAcceptTheStormWhenFaultsGiveAReasonToRetransmit() {
        assertDoesNotThrow(() -> checkStorm(Phase.FAULTS, 20));
    }

    /** The storms recur, and at changing times within the check's window, because a fault or the end of a window may hide one. */
    @Test
    void shouldFailASwarmThatHasThePacketBound() {
        final Swarm stormy = Swarm.withoutWrites()
                .withNodes(3)
                .withPacketBound()
                .with(run -> new Workload() {
                    private int steps;

                    @Override
                    public void onStep() {
                        if (steps++ % 230 == 0 && run.isUsable(run.members().get(0))) {
                            sendStorm(run);
                        }
                    }
                });

        final String message =
                assertThrows(AssertionError.class, () -> stormy.run(1)).getMessage();

        assertTrue(message.contains(": n0 has sent"), message);
    }

    private static void checkStorm(final Phase phase, final int operations) {
        final SwarmRun run = new SwarmRun(1, OptionalInt.of(3), Variant.PLAIN);
        run.cluster().run(Duration.ofSeconds(5));
        run.enter(phase, phase == Phase.FAULTS ? List.of() : run.members());
        final PacketCheck check = new PacketCheck(run);
        run.countOperations(operations);
        sendStorm(run);
        run.cluster().run(Duration.ofSeconds(1));
        check.onStep();
    }

    private static void sendStorm(final SwarmRun run) {
        final VirtualNode from = run.members().get(0);
        for (int i = 0; i < 1_000; i++) {
            from.runAfter(
                    Duration.ofNanos(300_000L * i),
                    () -> from.messenger().tell(NodeId.of("n1"), Topic.int64("storm"), 0L));
        }
    }
}

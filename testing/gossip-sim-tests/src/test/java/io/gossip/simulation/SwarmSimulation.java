package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.InvalidValueException;
import io.gossip.sim.swarm.Swarm;
import io.gossip.sim.swarm.Workload;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs fixed seeds of the swarm test. */
class SwarmSimulation {
    static LongStream seeds() {
        return LongStream.of(Seeds.few(Boolean.getBoolean("long") ? 20 : 12));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldKeepSafetyAndProgressWhenFaultsAreRandom(final long seed) {
        Swarm.standard().run(seed);
    }

    /** A node sees a mass join at 32 or more new members. Not every seed passes at these sizes; see docs/simulation.md. */
    @Tag("long")
    @ParameterizedTest
    @CsvSource({"28, 13", "28, 16", "36, 22", "36, 27", "36, 42"})
    void shouldKeepSafetyAndProgressOnBothSidesOfAMassJoin(final int nodes, final long seed) {
        Swarm.standard()
                .withNodes(nodes)
                .with(run -> {
                    assertEquals(nodes, run.cluster().nodes().size());
                    return new Workload() {};
                })
                .replayedBy("Swarm.standard().withNodes(" + nodes + ") and seed ")
                .run(seed);
    }

    @Test
    void shouldRefuseASwarmOfOneMember() {
        final String message = assertThrows(
                        InvalidValueException.class, () -> Swarm.standard().withNodes(1))
                .getMessage();

        assertTrue(message.contains("count=1"), message);
    }

    @Test
    void shouldRepeatTheTraceWhenASeedIsReplayed() {
        assertEquals(Swarm.standard().run(3), Swarm.standard().run(3));
    }

    @Test
    void shouldPrintScheduleAndCommandWhenAWorkloadNeverFinishes() {
        final Swarm stuck = Swarm.withoutWrites().replayedBy("replay ").with(run -> new Workload() {
            @Override
            public Optional<String> pending() {
                return Optional.of("the job waits");
            }
        });

        final String message =
                assertThrows(AssertionError.class, () -> stuck.run(7)).getMessage();

        assertTrue(message.contains("in phase DRAIN: the job waits after"), message);
        assertTrue(message.contains("0 ms: start n0"), message);
        assertTrue(message.endsWith("Replay with: replay 7"), message);
    }
}

package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.InvalidValueException;
import io.gossip.NodeCounter;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.swarm.KnownFailures;
import io.gossip.sim.swarm.Phase;
import io.gossip.sim.swarm.Swarm;
import io.gossip.sim.swarm.Workload;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs consecutive seeds of the swarm test. A seed that fails is fixed, or listed here with its cause; it is never left out. */
class SwarmSimulation {
    private static final KnownFailures OF_DRAWN_SIZE = KnownFailures.none();
    private static final KnownFailures OF_28_MEMBERS = KnownFailures.none();
    private static final KnownFailures OF_36_MEMBERS = KnownFailures.none();

    static LongStream seeds() {
        return Seeds.withListed(Seeds.dear(20), OF_DRAWN_SIZE);
    }

    static LongStream seedsOf28Members() {
        return Seeds.withListed(Seeds.range(5, Seeds.usualOrFull(1, 5)), OF_28_MEMBERS);
    }

    static LongStream seedsOf36Members() {
        return Seeds.withListed(Seeds.few(Seeds.usualOrFull(1, 2)), OF_36_MEMBERS);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldKeepSafetyAndProgressWhenFaultsAreRandom(final long seed) {
        OF_DRAWN_SIZE.check(seed, Swarm.standard()::run);
    }

    /** A node sees a mass join at 32 or more new members. */
    @Tag("long")
    @ParameterizedTest
    @MethodSource("seedsOf28Members")
    void shouldKeepSafetyAndProgressBelowAMassJoin(final long seed) {
        OF_28_MEMBERS.check(seed, ofSize(28)::run);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("seedsOf36Members")
    void shouldKeepSafetyAndProgressAboveAMassJoin(final long seed) {
        OF_36_MEMBERS.check(seed, ofSize(36)::run);
    }

    private static Swarm ofSize(final int nodes) {
        return Swarm.standard()
                .withNodes(nodes)
                .with(run -> {
                    assertEquals(nodes, run.cluster().nodes().size());
                    return new Workload() {};
                })
                .withPacketBound();
    }

    @Test
    void shouldPrintTheSizeInTheCommandWhenItIsFixed() {
        final Swarm failing = Swarm.standard().withNodes(3).with(run -> new Workload() {
            @Override
            public void onStep() {
                run.fail("a check has failed");
            }
        });

        final String message =
                assertThrows(AssertionError.class, () -> failing.run(7)).getMessage();

        assertTrue(
                message.endsWith("Replay with: ./gossip sim --scenario swarm --nodes 3 --seed " + (7 + Seeds.SHIFT)),
                message);
    }

    @Test
    void shouldAcceptAStallWhenAWorkloadPausesANodeWithinOneStep() {
        final AtomicLong stalls = new AtomicLong();
        Swarm.withoutWrites()
                .withNodes(2)
                .with(run -> new Workload() {
                    @Override
                    public void onStep() {
                        final VirtualNode node = run.cluster().node("n0");
                        if (stalls.get() == 0 && run.phase() == Phase.FAULTS && run.isUsable(node)) {
                            run.cluster().pause("n0");
                            run.cluster().run(Duration.ofSeconds(1));
                            run.cluster().resume("n0");
                            run.cluster().run(Duration.ofMillis(10));
                            stalls.set(node.node().counters().value(NodeCounter.STALLS));
                        }
                    }
                })
                .run(1);

        assertTrue(stalls.get() > 0);
    }

    @Test
    void shouldRefuseASwarmOfOneMember() {
        final String message = assertThrows(
                        InvalidValueException.class, () -> Swarm.standard().withNodes(1))
                .getMessage();

        assertTrue(message.contains("count=1"), message);
    }

    @Test
    @Tag("long")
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
        assertTrue(message.endsWith("Replay with: replay " + (7 + Seeds.SHIFT)), message);
    }
}

package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeId;
import io.gossip.sim.network.LatencyShape;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member that keeps losing its shards leaves them to the others. */
@Tag("long")
class FlappingHolderSimulation {
    private static final String SUSPENDED = "duty-offers-suspended";
    private static final List<String> WORKERS = List.of("n3", "n4", "n5");
    private static final LinkModel SLOW_BUT_TIMELY = LinkModel.fixed(Duration.ofMillis(100));

    private final LeaseCluster leases = new LeaseCluster(6, Seeds.few(1)[0]);
    private final TermLog terms = new TermLog();

    @BeforeEach
    void offer() {
        WORKERS.forEach(id -> leases.duties(id).offer("orders", 6, terms));
        leases.run(10);
        terms.pollBegun();
    }

    private void sendFromLast(final LinkModel link) {
        for (int i = 0; i < 5; i++) {
            leases.cluster.link("n5", "n" + i, link);
        }
    }

    private void flapForTwoMinutes() {
        sendFromLast(LinkModel.of(Duration.ofMillis(200), Duration.ofMillis(1_200), LatencyShape.UNIFORM));
        leases.run(120);
        sendFromLast(LinkModel.lan());
    }

    private long heldByLast() {
        return IntStream.range(0, 6)
                .filter(shard -> leases.duties("n0").holder("orders", shard).equals(Optional.of(NodeId.of("n5"))))
                .count();
    }

    @Test
    void shouldMoveShardsAFewTimesAndReturnSoonAfterTheLinkHasRecovered() {
        flapForTwoMinutes();
        final int moves = terms.pollBegun();
        assertTrue(moves <= 16, moves + " moves");
        assertTrue(leases.problems("n5").contains(SUSPENDED));
        assertTrue(leases.health("n5").ready());
        leases.run(6);
        assertEquals(2, heldByLast());
        assertFalse(leases.problems("n5").contains(SUSPENDED));
    }

    @Test
    void shouldTakeTheShardsThatNoOtherMemberCanTake() {
        final TermLog own = new TermLog();
        leases.duties("n5").offer("own", own);
        flapForTwoMinutes();
        sendFromLast(SLOW_BUT_TIMELY);
        leases.run(6);
        assertEquals(1, own.held());
        assertEquals(0, heldByLast());
        leases.duties("n3").withdraw("orders");
        leases.cluster.crash("n4");
        leases.run(6);
        assertEquals(6, heldByLast());
    }

    @Test
    void shouldReturnWithinAMinuteWhenTheLinkStaysSlowerThanBefore() {
        flapForTwoMinutes();
        sendFromLast(SLOW_BUT_TIMELY);
        leases.run(5);
        assertTrue(leases.problems("n5").contains(SUSPENDED));

        leases.run(55);
        assertEquals(2, heldByLast());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldReturnAtOnceAfterEachPauseOrPartition(final boolean isPause) {
        for (int i = 0; i < 4; i++) {
            if (isPause) {
                leases.cluster.pause("n5");
                leases.run(4 + i);
                leases.cluster.resume("n5");
            } else {
                leases.cluster.partition("n5");
                leases.run(4 + i);
                leases.cluster.heal();
            }
            for (int second = 0; second < 8; second++) {
                leases.run(1);
                assertFalse(leases.problems("n5").contains(SUSPENDED));
            }
            assertEquals(2, heldByLast());
        }
    }

    /** Such a round is slow. The member gets no shard back, so it has no reason of its own for a second round. */
    @ParameterizedTest
    @ValueSource(ints = {0, 100, 200, 300, 400, 500, 600, 700, 800, 900})
    void shouldNotCountAPartitionThatEndsDuringARound(final int extraMs) {
        WORKERS.forEach(id -> leases.duties(id).withdraw("orders"));
        leases.duties("n5").offer("single", terms);
        for (int i = 0; i < 2; i++) {
            leases.duties("n3").withdraw("single");
            leases.run(5);
            leases.duties("n3").offer("single", terms);
            leases.cluster.partition("n5");
            leases.cluster.run(Duration.ofMillis(7_000 + extraMs));
            leases.cluster.heal();
            for (int second = 0; second < 5; second++) {
                leases.run(1);
                assertFalse(leases.problems("n5").contains(SUSPENDED));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"restart", "pause", "delay", "close"})
    void shouldNotCountOutagesOfTheVoters(final String outage) {
        for (int i = 0; i < 4; i++) {
            switch (outage) {
                case "restart" -> leases.restartTogether(LeaseCluster.VOTERS, Duration.ZERO);
                case "pause" -> interruptVoters(leases.cluster::pause, leases.cluster::resume);
                case "delay" ->
                    interruptVoters(
                            id -> leases.cluster.link(id, LinkModel.fixed(Duration.ofMillis(300))),
                            id -> leases.cluster.link(id, LinkModel.lan()));
                default -> interruptVoters(id -> leases.duties(id).close(), leases::open);
            }
            for (int second = 0; second < 12; second++) {
                leases.run(1);
                WORKERS.forEach(id -> assertFalse(leases.problems(id).contains(SUSPENDED), id));
            }
            assertTrue(terms.pollBegun() >= 6, "the outage has ended all leases");
            assertEquals(2, heldByLast());
        }
    }

    private void interruptVoters(final Consumer<String> begin, final Consumer<String> end) {
        LeaseCluster.VOTERS.forEach(begin);
        leases.run(4);
        LeaseCluster.VOTERS.forEach(end);
    }
}

package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.LifecycleException;
import io.gossip.NodeId;
import io.gossip.duties.Duties;
import io.gossip.duties.FencedLock;
import io.gossip.duties.LeaderElection;
import io.gossip.duties.LeadershipListener;
import io.gossip.sim.VirtualCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The handle and the listener of a leader election. */
class ElectionSimulation {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final List<String> events = new ArrayList<>();
    private final Map<String, Optional<NodeId>> announced = new HashMap<>();

    static long[] seeds() {
        return Seeds.dear(2);
    }

    private LeaderElection join(final LeaseCluster lab, final String id) {
        return lab.duties(id).election("report", new LeadershipListener() {
            @Override
            public void onElected(final long fencingToken) {
                events.add(id + " elected");
            }

            @Override
            public void onRevoked() {
                events.add(id + " revoked");
            }

            @Override
            public void onLeaderChanged(final Optional<NodeId> leader) {
                announced.put(id, leader);
            }
        });
    }

    private LeaderElection lead(final LeaseCluster lab, final String id) throws InterruptedException {
        final LeaderElection election = join(lab, id);
        assertTrue(election.awaitLeadership(TIMEOUT));
        return election;
    }

    @Test
    void shouldKeepItsLeaderUntilItResigns() throws InterruptedException {
        final LeaseCluster lab = new LeaseCluster(5, 1);
        final LeaderElection first = lead(lab, "n3");
        final long token = first.fencingToken().orElseThrow();
        final LeaderElection second = join(lab, "n4");
        assertFalse(second.awaitLeadership(TIMEOUT));
        assertEquals(Optional.of(NodeId.of("n3")), second.leader());
        assertEquals(OptionalLong.empty(), second.fencingToken());

        first.resign();
        assertFalse(first.isLeader());
        assertTrue(second.awaitLeadership(Duration.ofSeconds(1)));
        assertTrue(second.fencingToken().orElseThrow() > token);
        lab.run(10);
        assertEquals(List.of("n3 elected", "n3 revoked", "n4 elected"), events);
        final Optional<NodeId> leader = Optional.of(NodeId.of("n4"));
        assertEquals(Map.of("n3", leader, "n4", leader), announced);

        second.close();
        second.close();
        assertTrue(first.awaitLeadership(Duration.ofSeconds(1)), "still a candidate");
        assertFalse(second.awaitLeadership(TIMEOUT));
    }

    @Test
    void shouldElectTheOnlyCandidateAgainAfterItResigns() throws InterruptedException {
        final LeaseCluster lab = new LeaseCluster(4, 1);
        final LeaderElection election = lead(lab, "n3");
        assertThrows(LifecycleException.class, () -> join(lab, "n3"));
        election.resign();
        assertTrue(election.awaitLeadership(TIMEOUT));
        election.close();
        lead(lab, "n3");
        assertEquals(List.of("n3 elected", "n3 revoked", "n3 elected", "n3 revoked", "n3 elected"), events);
    }

    @Test
    void shouldRevokeALeaderThatIsCutOffBeforeAnotherIsElected() throws InterruptedException {
        final LeaseCluster lab = new LeaseCluster(5, 1);
        final LeaderElection first = lead(lab, "n3");
        final LeaderElection second = join(lab, "n4");
        lab.run(2);
        lab.cluster.partition("n3");
        assertTrue(second.awaitLeadership(TIMEOUT));
        assertFalse(first.isLeader());
        assertEquals(List.of("n3 elected", "n3 revoked", "n4 elected"), events);
    }

    @Test
    void shouldGiveUpTheLeadershipWhenTheListenerThrows() throws InterruptedException {
        final LeaseCluster lab = new LeaseCluster(5, 1);
        final LeaderElection broken = lab.duties("n3").election("report", new LeadershipListener() {
            @Override
            public void onElected(final long fencingToken) {
                throw new IllegalStateException("no printer");
            }
        });
        lab.run(2);
        assertFalse(broken.isLeader());
        assertEquals(List.of("duty-fails"), lab.problems("n3"));
        lead(lab, "n4");
    }

    /** A rollout that adds the module waits for this voter before it starts the next. */
    @Test
    void shouldBecomeReadyAndReportItWhenNoOtherVoterHasEverVoted() {
        final VirtualCluster cluster = VirtualCluster.builder().nodes(3).seed(1).start();
        final Gossiper node = cluster.node("n0").gossiper();
        cluster.await("a quorum", () -> node.health().ready(), TIMEOUT);
        Duties.of(node, "n[0-2]");
        cluster.run(Duration.ofSeconds(2));
        assertFalse(node.health().ready());
        cluster.run(Duration.ofSeconds(2));
        assertTrue(node.health().ready());
        assertEquals("voters-not-reached", node.health().problems().get(0).code());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldKeepLeaderAndLockThroughARollingRestartThatWaitsForReadiness(final long seed)
            throws InterruptedException {
        final LeaseCluster lab = new LeaseCluster(4, seed);
        final LeaderElection election = lead(lab, "n3");
        final FencedLock lock = lab.acquire(lab.duties("n3").lock("job", LeaseCluster.HOUR));
        lab.restartVotersInTurn();
        lab.run(8);
        assertTrue(lock.holds());
        assertTrue(election.isLeader());
        assertEquals(List.of("n3 elected"), events);
    }
}

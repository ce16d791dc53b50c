package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LifecycleException;
import io.gossip.NodeHealth;
import io.gossip.NodeId;
import io.gossip.duties.Duties;
import io.gossip.duties.Duty;
import io.gossip.duties.DutyLock;
import io.gossip.duties.Term;
import io.gossip.sim.VirtualCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What keeps a duty without a holder is named where people look, and harms no other duty. */
@Tag("long")
class DutyHealthSimulation {
    private static final Duration DUTY_TIME = Duration.ofSeconds(3);
    private static final String[] VOTERS = {"n0", "n1", "n2"};
    static final Duty IDLE = new Duty() {
        @Override
        public void begin(final Term term) {
            // Nothing to do.
        }

        @Override
        public void end(final Term term) {
            // Nothing to stop.
        }
    };

    private final VirtualCluster cluster =
            VirtualCluster.builder().nodes(5).seed(1).keepsEvents(false).start();

    private Duties duties(final String id, final Duration dutyTime, final String... voters) {
        return Duties.of(cluster.node(id), dutyTime, voters);
    }

    private void vote(final String... ids) {
        for (final String id : ids) {
            duties(id, DUTY_TIME, VOTERS);
        }
    }

    private List<String> codes(final String id) {
        return cluster.node(id).reportedProblems().stream()
                .map(NodeHealth.Problem::code)
                .toList();
    }

    @Test
    void shouldGoOnElsewhereWhenItsCodeThrows() {
        vote(VOTERS);
        final Duties bad = duties("n3", DUTY_TIME, VOTERS);
        bad.offer("report", new Duty() {
            @Override
            public void begin(final Term term) {
                throw new StackOverflowError("no printer");
            }

            @Override
            public void end(final Term term) {
                throw new AssertionError("it never began");
            }
        });
        bad.offer("mail", IDLE);
        cluster.run(Duration.ofSeconds(5));
        assertEquals(Optional.empty(), bad.holder("report"));
        assertEquals(List.of("duty-fails"), codes("n3"));
        assertTrue(cluster.node("n3").reportedProblems().get(0).fact().contains("no printer"));
        assertEquals(Optional.of(NodeId.of("n3")), bad.holder("mail"));

        duties("n4", DUTY_TIME, VOTERS).offer("report", IDLE);
        cluster.run(Duration.ofSeconds(15));
        assertEquals(Optional.of(NodeId.of("n4")), bad.holder("report"));
    }

    /** Two of three are enough; the third may be of an earlier release. */
    @Test
    void shouldNeedMostVotersOnlyAndNameThoseThatAreMissing() {
        vote("n0", "n1");
        final Duties duties = duties("n3", DUTY_TIME, VOTERS);
        duties.offer("report", IDLE);
        cluster.run(Duration.ofSeconds(5));
        assertEquals(Optional.of(NodeId.of("n3")), duties.holder("report"));
        assertEquals(List.of(), codes("n3"));

        cluster.crash("n1");
        cluster.run(Duration.ofSeconds(20));
        assertEquals(Optional.empty(), duties.holder("report"));
        assertTrue(codes("n3").contains("voters-not-reached"), codes("n3")::toString);
        final String fact = cluster.node("n3").reportedProblems().get(0).fact();
        assertTrue(fact.contains("n2 does not run gossip-duties") && fact.contains("n1 is down"), fact);
    }

    @Test
    void shouldLetVirtualTimePassForWhoeverWaitsForALock() {
        vote("n1", "n2");
        final Duties duties = Duties.of(cluster.node("n0").gossiper(), VOTERS);
        try (DutyLock lock = duties.tryTake("cleanup", Duration.ofMinutes(5)).orElseThrow()) {
            assertTrue(lock.holds());
            assertEquals(Optional.empty(), duties.tryTake("cleanup", Duration.ofMinutes(5)));
        }
        final Duties module = duties("n3", DUTY_TIME, VOTERS);
        assertThrows(LifecycleException.class, () -> module.tryTake("cleanup", Duration.ofMinutes(5)));
    }

    @Test
    void shouldNameListsAndTimesThatDiffer() {
        vote(VOTERS);
        final Duties other = duties("n3", DUTY_TIME, "n0", "n1", "n3", "n4");
        final Duties patient = duties("n4", Duration.ofSeconds(10), VOTERS);
        other.offer("report", IDLE);
        patient.offer("mail", IDLE);
        cluster.run(Duration.ofSeconds(12));
        assertTrue(codes("n3").contains("voters-differ"), codes("n3")::toString);
        assertTrue(codes("n4").contains("duty-times-differ"), codes("n4")::toString);
        assertEquals(Optional.empty(), other.holder("report"));
        assertEquals(Optional.empty(), other.holder("mail"));
    }

    /** The one that starts again has no disk, and hears it from the others. */
    @Test
    void shouldSayWhyAVoterWaitsForTheLongerDutyTimeOfBefore() {
        for (final String voter : VOTERS) {
            duties(voter, Duration.ofSeconds(10), VOTERS);
        }
        cluster.run(Duration.ofSeconds(12));
        cluster.crash("n1");
        cluster.restart("n1");
        duties("n1", DUTY_TIME, VOTERS);
        cluster.run(Duration.ofSeconds(9));
        assertEquals(List.of("duty-times-differ"), codes("n1"));
        final String fact = cluster.node("n1").reportedProblems().get(0).fact();
        assertTrue(fact.contains("10000 ms"), fact);
        cluster.run(Duration.ofSeconds(3));
        assertEquals(List.of(), codes("n1"));
    }

    /** Each member may offer as many; only all together are too many. */
    @Test
    void shouldSayAtOnceThatVotersCannotRememberAllParts() {
        vote(VOTERS);
        cluster.run(Duration.ofSeconds(4));
        duties("n3", DUTY_TIME, VOTERS).offer("orders", 6_000, IDLE);
        duties("n4", DUTY_TIME, VOTERS).offer("mails", 6_000, IDLE);
        cluster.run(Duration.ofSeconds(2));
        for (final String id : List.of("n0", "n3", "n4")) {
            assertEquals(List.of("duty-parts-too-many"), codes(id));
            final String fact = cluster.node(id).reportedProblems().get(0).fact();
            assertTrue(fact.contains("10000") && fact.contains("12000"), fact);
        }
    }
}

package io.gossip.sim.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.Generation;
import io.gossip.GossipEvent;
import io.gossip.Incarnation;
import io.gossip.NodeId;
import io.gossip.sim.ObservedEvent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class JuryTest {
    private static final NodeId A = NodeId.of("a");
    private static final NodeId B = NodeId.of("b");
    private static final NodeId C = NodeId.of("c");
    private static final Generation FIRST = new Generation(1, 7);
    private static final Generation SECOND = new Generation(2, 7);

    private final Jury jury = new Jury();

    @BeforeEach
    void begin() {
        jury.sit();
    }

    private static Duration s(final long seconds) {
        return Duration.ofSeconds(seconds);
    }

    private void tellFailed(final NodeId observer, final NodeId about, final Generation life, final long atSeconds) {
        jury.onEvent(
                observer,
                new ObservedEvent(
                        s(atSeconds).toNanos(), 1, new GossipEvent.MemberFailed(about, new Incarnation(life, 0))));
    }

    private void tellSuspected(final NodeId observer, final NodeId about) {
        jury.onEvent(
                observer,
                new ObservedEvent(
                        0, 1, new GossipEvent.MemberSuspected(about, new Incarnation(FIRST, 0), Optional.empty())));
    }

    @Test
    void shouldCountWhoeverTellsOfACrash() {
        jury.onFault(C, s(10), FIRST);
        tellFailed(B, C, FIRST, 14);
        tellFailed(A, C, FIRST, 13);
        assertEquals(new Verdicts(List.of(s(3), s(4)), List.of(s(4)), 1, 0, 0, 0), jury.verdicts());
    }

    @Test
    void shouldCallItFalseOfTheHealthy() {
        tellFailed(A, B, FIRST, 1);
        jury.onFault(C, s(2), null);
        tellFailed(C, A, FIRST, 3);
        assertEquals(new Verdicts(List.of(), List.of(), 1, 2, 1, 0), jury.verdicts());
    }

    @Test
    void shouldKnowTheLifeThatEndedFromTheNextOne() {
        jury.onFault(C, s(1), FIRST);
        jury.onFaultOver(C);
        tellFailed(A, C, FIRST, 5);
        assertEquals(0, jury.verdicts().falsePositives(), "late, but true");
        tellFailed(A, C, SECOND, 6);
        tellFailed(C, A, FIRST, 6);
        assertEquals(new Verdicts(List.of(), List.of(), 1, 2, 2, 0), jury.verdicts());
    }

    /** Who was slow a moment ago may still be told of; that is no mistake. */
    @Test
    void shouldNeitherBlameNorCountWhatIsToldOfTheImpairedAfterwards() {
        jury.onFault(C, s(1), null);
        jury.onFaultOver(C);
        tellFailed(A, C, FIRST, 5);
        tellSuspected(A, C);
        tellSuspected(C, A);
        assertEquals(new Verdicts(List.of(), List.of(), 1, 0, 0, 0), jury.verdicts());
        tellSuspected(A, B);
        assertEquals(1, jury.verdicts().suspicionsAtHealthy());
    }

    @Test
    void shouldLetSidesOfAPartitionThinkWhatTheyMust() {
        jury.onSeparated(Set.of(C));
        tellFailed(A, C, FIRST, 5);
        tellFailed(C, A, FIRST, 5);
        tellFailed(A, B, FIRST, 5);
        assertEquals(1, jury.verdicts().falsePositives(), "on one side it is a mistake as ever");
        jury.onSeparated(Set.of());
        tellFailed(A, C, FIRST, 9);
        assertEquals(2, jury.verdicts().falsePositives());
    }
}

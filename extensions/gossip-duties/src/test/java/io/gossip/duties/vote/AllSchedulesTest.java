package io.gossip.duties.vote;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.duties.vote.ScheduleModel.Event;
import io.gossip.duties.vote.ScheduleModel.Injection;
import io.gossip.duties.vote.ScheduleModel.Subject;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the {@link ScheduleModel} with every sequence of up to two events, each before every step. {@code -Devents=3} goes deeper. */
@Tag("long")
class AllSchedulesTest {
    private static final int MAX_EVENTS = Integer.getInteger("events", 2);

    @ParameterizedTest
    @EnumSource
    void shouldKeepEveryGuaranteeInEverySchedule(final Subject subject) {
        explore(subject, List.of());
    }

    /** Shows that the model can see an overlap, and that the reservation is what prevents it. */
    @Test
    void shouldFindAnOverlapWhenTheHolderOfAPlainLockPauses() {
        final List<Injection> pause = List.of(new Injection(ScheduleModel.HOPS, Event.PAUSE));
        assertTrue(new ScheduleModel(Subject.LOCK, pause).hasOverlap());
        assertFalse(new ScheduleModel(Subject.RESERVED_LOCK, pause).hasOverlap());
    }

    private static void explore(final Subject subject, final List<Injection> schedule) {
        check(subject, schedule);
        if (schedule.size() == MAX_EVENTS) {
            return;
        }
        final int from =
                schedule.isEmpty() ? 0 : schedule.get(schedule.size() - 1).step();
        for (int step = from; step < ScheduleModel.STEPS; step++) {
            for (final Event event : eventsOf(subject)) {
                final List<Injection> longer = new ArrayList<>(schedule);
                longer.add(new Injection(step, event));
                explore(subject, longer);
            }
        }
    }

    /** Leaves out the events that test nothing further for a subject. */
    private static Set<Event> eventsOf(final Subject subject) {
        return EnumSet.complementOf(
                switch (subject) {
                    case SHARD -> EnumSet.of(Event.RESTART_ALL_VOTERS, Event.FORCE_RELEASE, Event.LOSE_NOTIFICATIONS);
                    case LOCK -> EnumSet.of(Event.RESTART_ALL_VOTERS, Event.FORCE_RELEASE);
                    case RESERVED_LOCK -> EnumSet.of(Event.LOSE_NOTIFICATIONS);
                });
    }

    private static void check(final Subject subject, final List<Injection> schedule) {
        final ScheduleModel run = new ScheduleModel(subject, schedule);
        final Set<Event> events = EnumSet.noneOf(Event.class);
        schedule.forEach(injection -> events.add(injection.event()));
        final boolean isAbsent =
                events.contains(Event.PAUSE) || events.contains(Event.ISOLATE) || events.contains(Event.CLOSE);
        final boolean mayLoseReservation =
                events.contains(Event.FORCE_RELEASE) || (isAbsent && events.contains(Event.RESTART_ALL_VOTERS));
        final boolean mayLoseLease = isAbsent
                || mayLoseReservation
                || events.contains(Event.RESTART_ALL_VOTERS)
                || events.containsAll(Set.of(Event.CUT_LINK, Event.RESTART_VOTER));
        final boolean isReserved = subject == Subject.RESERVED_LOCK;

        assertFalse(run.hasTwoValidLeases(), message("two valid leases", schedule));
        assertFalse(isReserved && run.hasRevived(), message("a lost lock was held again", schedule));
        if (isReserved ? !mayLoseReservation : !mayLoseLease) {
            assertFalse(run.hasOverlap(), message("both were working", schedule));
        }
        // A closed member sends nothing, so its reservation runs to the end.
        if (!isReserved || !events.contains(Event.CLOSE)) {
            assertTrue(run.hasHandedOver(), message("the lease was never handed over", schedule));
        }
    }

    private static Supplier<String> message(final String fact, final List<Injection> schedule) {
        return () -> fact + ", schedule=" + schedule;
    }
}

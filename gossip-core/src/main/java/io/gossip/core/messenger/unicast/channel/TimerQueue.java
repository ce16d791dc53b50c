package io.gossip.core.messenger.unicast.channel;

import io.gossip.core.task.TimedTask;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.LongConsumer;

/** Holds timers that can be moved and cancelled in logarithmic time, so that a finished query leaves nothing behind. Not thread-safe. */
public final class TimerQueue implements TimedTask {
    /** A timer whose action has thrown runs again after this delay. */
    private static final long RETRY_NS = 5_000_000;

    /** An action with at most one deadline. */
    public abstract static class Entry {
        private Deadline deadlineOrNull;

        /** Runs the action, which must either schedule this entry for a later time or cancel it. */
        protected abstract void onTimer(long nowNs);
    }

    /** Equal times keep their order, so that the copies of a burst do not overtake each other. */
    private record Deadline(long atNs, long order, Entry entry) {}

    private final NavigableSet<Deadline> deadlines =
            new TreeSet<>((a, b) -> a.atNs == b.atNs ? Long.compare(a.order, b.order) : Long.compare(a.atNs, b.atNs));
    private long scheduledCount;

    /** Sets or replaces the deadline of an entry. If memory runs out, the old one stays. */
    void schedule(final Entry entry, final long atNs) {
        if (entry.deadlineOrNull == null || entry.deadlineOrNull.atNs != atNs) {
            final Deadline deadline = new Deadline(atNs, scheduledCount++, entry);
            deadlines.add(deadline);
            cancel(entry);
            entry.deadlineOrNull = deadline;
        }
    }

    /** Runs an action once, and returns its entry. */
    Entry runAt(final long atNs, final LongConsumer action) {
        final Entry entry = new Entry() {
            @Override
            protected void onTimer(final long nowNs) {
                cancel(this);
                action.accept(nowNs);
            }
        };
        schedule(entry, atNs);
        return entry;
    }

    void cancel(final Entry entry) {
        if (entry != null && entry.deadlineOrNull != null) {
            deadlines.remove(entry.deadlineOrNull);
            entry.deadlineOrNull = null;
        }
    }

    @Override
    public long deadlineNs() {
        return deadlines.isEmpty() ? NEVER : deadlines.first().atNs;
    }

    @Override
    public void run(final long nowNs) {
        while (deadlineNs() <= nowNs) {
            final Entry entry = deadlines.first().entry;
            schedule(entry, nowNs + RETRY_NS);
            entry.onTimer(nowNs);
        }
    }
}

package io.gossip.core.messenger.unicast.channel;

import io.gossip.core.task.TimedTask;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/** A binary heap whose timers can be moved and cancelled in logarithmic time, so that a finished query leaves nothing behind. Not thread-safe. */
public final class TimerQueue implements TimedTask {
    private static final int UNSCHEDULED = -1;

    /** A timer whose action has thrown runs again after this delay. */
    private static final long RETRY_NS = 5_000_000;

    /** An action with at most one deadline. */
    public abstract static class Entry {
        private long atNs;
        private long order;
        private int index = UNSCHEDULED;

        /** Runs the action, which must either schedule this entry for a later time or cancel it. */
        protected abstract void onTimer(long nowNs);
    }

    private final List<Entry> heap = new ArrayList<>();
    private long scheduledCount;

    /** Sets or replaces the deadline of an entry. Replacing one allocates nothing, so timers also run while memory is short. */
    void schedule(final Entry entry, final long atNs) {
        if (entry.index == UNSCHEDULED) {
            heap.add(entry);
            entry.index = heap.size() - 1;
        } else if (entry.atNs == atNs) {
            return;
        }
        entry.atNs = atNs;
        entry.order = scheduledCount++;
        sift(entry, entry.index);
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
        if (entry != null && entry.index != UNSCHEDULED) {
            final Entry last = heap.remove(heap.size() - 1);
            if (entry.index < heap.size()) {
                sift(last, entry.index);
            }
            entry.index = UNSCHEDULED;
        }
    }

    private void sift(final Entry entry, final int from) {
        int index = from;
        while (index > 0 && precedes(entry, heap.get((index - 1) / 2))) {
            place(heap.get((index - 1) / 2), index);
            index = (index - 1) / 2;
        }
        for (int child = 2 * index + 1; child < heap.size(); child = 2 * index + 1) {
            if (child + 1 < heap.size() && precedes(heap.get(child + 1), heap.get(child))) {
                child++;
            }
            if (precedes(entry, heap.get(child))) {
                break;
            }
            place(heap.get(child), index);
            index = child;
        }
        place(entry, index);
    }

    /** Equal deadlines keep their order, so that the copies of a burst do not overtake each other. */
    private static boolean precedes(final Entry first, final Entry second) {
        return first.atNs == second.atNs ? first.order < second.order : first.atNs < second.atNs;
    }

    private void place(final Entry entry, final int index) {
        heap.set(index, entry);
        entry.index = index;
    }

    @Override
    public long deadlineNs() {
        return heap.isEmpty() ? NEVER : heap.get(0).atNs;
    }

    @Override
    public void run(final long nowNs) {
        while (deadlineNs() <= nowNs) {
            final Entry entry = heap.get(0);
            schedule(entry, nowNs + RETRY_NS);
            entry.onTimer(nowNs);
        }
    }
}

package io.gossip.sim;

import io.gossip.spi.Arguments;
import java.util.PriorityQueue;

/** The timers that modules and tests schedule on a virtual node. They run in order of deadline, and then of registration. */
final class UserTimers {
    private final PriorityQueue<Timer> queue = new PriorityQueue<>();
    private long count;

    private record Timer(long atNs, long number, Runnable task) implements Comparable<Timer> {
        @Override
        public int compareTo(final Timer other) {
            return atNs == other.atNs ? Long.compare(number, other.number) : Long.compare(atNs, other.atNs);
        }
    }

    void add(final long atNs, final Runnable task) {
        queue.add(new Timer(atNs, count++, Arguments.notNull(task, "task")));
    }

    /** Cancels all timers when the process ends. A running timer may call this. */
    void clear() {
        queue.clear();
    }

    long deadlineNs() {
        return queue.isEmpty() ? Long.MAX_VALUE : queue.peek().atNs;
    }

    /** Runs the due timers and returns their number. Timers that they add wait for the next call. */
    int run(final long nowNs) {
        final long end = count;
        int done = 0;
        while (!queue.isEmpty() && queue.peek().atNs <= nowNs && queue.peek().number < end) {
            queue.poll().task.run();
            done++;
        }
        return done;
    }
}

package io.gossip.sim;

import io.gossip.spi.Arguments;
import java.util.PriorityQueue;

/** What code of modules and tests wants to be called for in one life of a node, in the order of time and then of coming. */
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

    /** The process has ended, maybe by one of them. */
    void clear() {
        queue.clear();
    }

    long deadlineNs() {
        return queue.isEmpty() ? Long.MAX_VALUE : queue.peek().atNs;
    }

    /** @return how many were due; those that are added meanwhile are left for the next time */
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

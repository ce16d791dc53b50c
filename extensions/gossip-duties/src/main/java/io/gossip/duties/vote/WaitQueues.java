package io.gossip.duties.vote;

import io.gossip.duties.record.DutyPart;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * The processes that wait for each lock, as one voter knows them. A queue only makes the voter refuse more requests, so it affects fairness
 * and never safety. Not thread-safe.
 *
 * <p>As in Lamport's bakery algorithm, a waiter draws a ticket above all that a majority of the voters has seen and keeps it until it is
 * served. All voters order tickets alike, so processes are served in the order of their arrival, whatever their clocks say. Tickets are drawn
 * from the sequence of the fencing tokens.
 */
final class WaitQueues {
    /** A waiter that has not repeated its request for this long loses its place. It covers a request that runs into its timeout. */
    private static final long TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(1_500);

    /** Further waiters are not queued. */
    private static final int CAPACITY = 10_000;

    private static final Comparator<Waiter> ORDER =
            Comparator.comparingLong(Waiter::ticket).thenComparingLong(Waiter::process);

    private final Map<DutyPart, List<Waiter>> queues = new HashMap<>();
    private int size;

    private record Waiter(long process, long ticket, long untilNs) {}

    /** Adds a waiter or extends its stay. */
    void enqueue(final DutyPart name, final long process, final long ticket, final long nowNs) {
        remove(name, process);
        if (size < CAPACITY) {
            queues.computeIfAbsent(name, any -> new ArrayList<>()).add(new Waiter(process, ticket, nowNs + TIMEOUT_NS));
            size++;
        }
    }

    void remove(final DutyPart name, final long process) {
        removeIf(name, waiter -> waiter.process == process);
    }

    /**
     * Returns the first process in the queue if it comes before the given one, and otherwise 0.
     *
     * @param ticket 0 for a request that does not wait, which comes last
     */
    long predecessor(final DutyPart name, final long process, final long ticket, final long nowNs) {
        final List<Waiter> queue = queues.get(name);
        if (queue == null) {
            return 0;
        }
        final Waiter self = new Waiter(process, ticket == 0 ? Long.MAX_VALUE : ticket, nowNs);
        return queue.stream()
                .filter(other ->
                        other.process != process && other.untilNs - nowNs > 0 && ORDER.compare(other, self) < 0)
                .min(ORDER)
                .map(Waiter::process)
                .orElse(0L);
    }

    /** Removes the waiters that have timed out. */
    void purge(final long nowNs) {
        List.copyOf(queues.keySet()).forEach(name -> removeIf(name, waiter -> waiter.untilNs - nowNs <= 0));
    }

    private void removeIf(final DutyPart name, final Predicate<Waiter> condition) {
        final List<Waiter> queue = queues.get(name);
        if (queue != null) {
            size -= queue.size();
            queue.removeIf(condition);
            size += queue.size();
            if (queue.isEmpty()) {
                queues.remove(name);
            }
        }
    }
}

package io.gossip.duties.vote;

import io.gossip.spi.duty.DutyPart;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The processes that wait for each lock, as one voter knows them. A queue only makes the voter refuse more requests, so it affects fairness
 * and never safety. Not thread-safe.
 *
 * <p>As in Lamport's bakery algorithm, a waiter draws a ticket above all that a majority of the voters has seen and keeps it until it is
 * served. All voters order tickets alike, so processes are served in the order of their arrival, whatever their clocks say. Tickets are drawn
 * from the sequence of the fencing tokens, but do not raise the token floor.
 *
 * <p>A waiter stays queued while it has this voter's grant, because it may miss the majority and have to return that grant.
 */
final class WaitQueues {
    /** A waiter that has neither polled nor repeated its request for this long is removed. It covers a poll that runs into its timeout. */
    private static final long TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(1_500);

    /** Further waiters are not queued, and fall back to repeating their requests. */
    private static final int CAPACITY = 50_000;

    private static final Comparator<Entry> ORDER =
            Comparator.<Entry>comparingLong(entry -> entry.ticket).thenComparingLong(entry -> entry.process);

    private final Map<DutyPart, NavigableSet<Entry>> queues = new HashMap<>();
    /** The entries of each process, least recently requested first. */
    private final Map<Long, Map<DutyPart, Entry>> byProcess = new HashMap<>();

    private int size;

    private static final class Entry {
        private final DutyPart name;
        private final long process;
        private final long ticket;
        /** The token of the latest request, which identifies delayed messages of earlier ones. */
        private long token;

        private long untilNs;
        private boolean wantsNotification;

        Entry(final DutyPart name, final long process, final long ticket) {
            this.name = name;
            this.process = process;
            this.ticket = ticket;
        }
    }

    /** Adds a waiter, or replaces the entry of its earlier request. */
    void enqueue(final DutyPart name, final Ballot ballot, final long ticket, final long token, final long nowNs) {
        remove(name, ballot.requester(), token);
        if (size < CAPACITY && !entriesOf(ballot.requester()).containsKey(name)) {
            final Entry entry = new Entry(name, ballot.requester(), ticket);
            entry.token = token;
            entry.untilNs = nowNs + TIMEOUT_NS;
            entry.wantsNotification = ballot.lock().mode() == LockFields.Mode.NOTIFY;
            queues.computeIfAbsent(name, any -> new TreeSet<>(ORDER)).add(entry);
            byProcess
                    .computeIfAbsent(entry.process, any -> new LinkedHashMap<>())
                    .put(name, entry);
            size++;
        }
    }

    private Map<DutyPart, Entry> entriesOf(final long process) {
        return byProcess.getOrDefault(process, Map.of());
    }

    /** Removes a waiter, unless it has since made a request with a higher token. */
    void remove(final DutyPart name, final long process, final long token) {
        final Entry entry = entriesOf(process).get(name);
        if (entry != null && entry.token <= token) {
            queues.get(name).remove(entry);
            queues.remove(name, Set.of());
            byProcess.get(process).remove(name);
            byProcess.remove(process, Map.of());
            size--;
        }
    }

    /** Removes a process from all queues. */
    void removeAll(final long process) {
        List.copyOf(entriesOf(process).keySet()).forEach(name -> remove(name, process, Long.MAX_VALUE));
    }

    /** Restarts the timeout of all entries of a process, and returns their names. */
    Set<DutyPart> keepAlive(final long process, final long nowNs) {
        entriesOf(process).values().forEach(entry -> entry.untilNs = nowNs + TIMEOUT_NS);
        return entriesOf(process).keySet();
    }

    /**
     * Returns the first process in the queue if it comes before the given one, and otherwise 0.
     *
     * @param ticket 0 for a request that does not wait, which comes last
     */
    long predecessor(final DutyPart name, final long process, final long ticket, final long nowNs) {
        final Entry first = firstExcept(name, process, nowNs);
        return first != null && (ticket == 0 || ORDER.compare(first, new Entry(name, process, ticket)) < 0)
                ? first.process
                : 0;
    }

    /** Returns the first process in the queue if it wants a notification, and otherwise 0. */
    long nextToNotify(final DutyPart name, final long nowNs) {
        final Entry first = firstExcept(name, 0, nowNs);
        return first != null && first.wantsNotification ? first.process : 0;
    }

    private @Nullable Entry firstExcept(final DutyPart name, final long process, final long nowNs) {
        for (final Entry entry : queues.getOrDefault(name, Collections.emptyNavigableSet())) {
            if (entry.process != process && entry.untilNs - nowNs > 0) {
                return entry;
            }
        }
        return null;
    }

    /** Returns the highest ticket in a queue, or 0 if it is empty. */
    long highestTicket(final DutyPart name) {
        final NavigableSet<Entry> queue = queues.get(name);
        return queue == null ? 0 : queue.last().ticket;
    }

    /** Removes the waiters that have timed out. */
    void purge(final long nowNs) {
        queues.values().stream()
                .flatMap(Set::stream)
                .filter(entry -> entry.untilNs - nowNs <= 0)
                .toList()
                .forEach(entry -> remove(entry.name, entry.process, entry.token));
    }
}

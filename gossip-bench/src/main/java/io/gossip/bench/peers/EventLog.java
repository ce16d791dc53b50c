package io.gossip.bench.peers;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Records when each node of a cluster reported each event. Any thread may add events, and one thread may wait for them. */
final class EventLog {
    private record Key(Event event, String name) {}

    /** One node's report that the subject has failed. */
    record Verdict(String subject, long timeNs) {}

    /** Includes the verdicts on members that have come back. */
    private final Queue<Verdict> verdicts = new ConcurrentLinkedQueue<>();

    /** By event and subject, and then by node. */
    private final Map<Key, Map<String, Long>> timesNs = new ConcurrentHashMap<>();

    /** The latest subject, by event and node. */
    private final Map<Key, String> subjects = new ConcurrentHashMap<>();

    /** Has a permit after each change, so that the waiting thread does not take CPU from the nodes by polling. */
    private final Semaphore changes = new Semaphore(0);

    private volatile String failure = "";

    /** Adds a line in the format of {@link Event}. */
    void add(final String line) {
        final String[] words = line.split(" ", -1);
        final Event event = Event.valueOf(words[0]);
        final String node = words[1];
        final String subject = words[2];
        final long timeNs = Long.parseLong(words[3]);
        // A member that failed and came back must not count as detected later.
        if (event == Event.JOINED) {
            timesNs(Event.FAILED, subject).remove(node);
        } else if (event == Event.FAILED) {
            verdicts.add(new Verdict(subject, timeNs));
        }
        timesNs(event, subject).putIfAbsent(node, timeNs);
        subjects.put(new Key(event, node), subject);
        changes.release();
    }

    /** Makes all waiting methods throw an {@link IllegalStateException} with this message. */
    void fail(final String message) {
        failure = message;
        changes.release();
    }

    /** Returns the time at which the last of the nodes reported the event, or nothing if one has not done so within the timeout. */
    OptionalLong await(
            final Event event, final String subject, final Collection<String> nodes, final Duration timeout) {
        final Map<String, Long> times = timesNs(event, subject);
        if (!tryAwait(() -> times.keySet().containsAll(nodes), timeout)) {
            return OptionalLong.empty();
        }
        return nodes.stream().mapToLong(node -> times.getOrDefault(node, 0L)).max();
    }

    /** Returns the latest subject that a node has reported for an event. */
    String awaitSubject(final Event event, final String node, final Duration timeout) {
        final Key key = new Key(event, node);
        if (!tryAwait(() -> subjects.containsKey(key), timeout)) {
            throw new IllegalStateException("a node did not report, node=" + node + " event=" + event);
        }
        return subjects.get(key);
    }

    List<Verdict> verdictsSince(final long beginNs) {
        return verdicts.stream().filter(verdict -> verdict.timeNs() >= beginNs).toList();
    }

    /** Returns whether any node has reported the member as failed, and not as joined since. */
    boolean isFailed(final String member) {
        return !timesNs(Event.FAILED, member).isEmpty();
    }

    /** Returns whether a condition on the events became true within the timeout. */
    boolean tryAwait(final BooleanSupplier condition, final Duration timeout) {
        final long deadlineNs = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (!tryPause(deadlineNs)) {
                return false;
            }
        }
        return true;
    }

    private boolean tryPause(final long deadlineNs) {
        if (!failure.isEmpty()) {
            throw new IllegalStateException(failure);
        }
        if (System.nanoTime() - deadlineNs >= 0) {
            return false;
        }
        try {
            if (changes.tryAcquire(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                changes.drainPermits();
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for a node", e);
        }
        return true;
    }

    private Map<String, Long> timesNs(final Event event, final String subject) {
        return timesNs.computeIfAbsent(new Key(event, subject), key -> new ConcurrentHashMap<>());
    }
}

package io.gossip.bench.peers;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Records when each node of a cluster reported each event. Any thread may add events, and one thread may wait for them. */
final class EventLog {
    private record Key(Event event, String name) {}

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
        // A member that failed and came back must not count as detected later.
        if (event == Event.JOINED) {
            timesNs(Event.FAILED, subject).remove(node);
        }
        timesNs(event, subject).putIfAbsent(node, Long.parseLong(words[3]));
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
        final long deadlineNs = System.nanoTime() + timeout.toNanos();
        while (!times.keySet().containsAll(nodes)) {
            if (!tryPause(deadlineNs)) {
                return OptionalLong.empty();
            }
        }
        return nodes.stream().mapToLong(node -> times.getOrDefault(node, 0L)).max();
    }

    /** Returns the latest subject that a node has reported for an event. */
    String awaitSubject(final Event event, final String node, final Duration timeout) {
        final Key key = new Key(event, node);
        final long deadlineNs = System.nanoTime() + timeout.toNanos();
        while (!subjects.containsKey(key)) {
            if (!tryPause(deadlineNs)) {
                throw new IllegalStateException("a node did not report, node=" + node + " event=" + event);
            }
        }
        return subjects.get(key);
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

package io.gossip.bench.peers;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/** Records when each node of a cluster reported each event. Thread-safe. */
final class EventLog {
    private static final long POLL_NS = 2_000_000;

    private record Key(Event event, String name) {}

    /** By event and subject, and then by node. */
    private final Map<Key, Map<String, Long>> timesNs = new ConcurrentHashMap<>();

    /** The latest subject, by event and node. */
    private final Map<Key, String> subjects = new ConcurrentHashMap<>();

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
    }

    /** Makes all waiting methods throw an {@link IllegalStateException} with this message. */
    void fail(final String message) {
        failure = message;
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

    /** Returns the subject of an event that a node reports once. */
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
        LockSupport.parkNanos(POLL_NS);
        return true;
    }

    private Map<String, Long> timesNs(final Event event, final String subject) {
        return timesNs.computeIfAbsent(new Key(event, subject), key -> new ConcurrentHashMap<>());
    }
}

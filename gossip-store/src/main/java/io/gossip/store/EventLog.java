package io.gossip.store;

import io.gossip.BackPressureException;
import io.gossip.LifecycleException;
import io.gossip.LimitExceededException;
import io.gossip.NodeId;
import io.gossip.spi.Arguments;
import java.time.Duration;

/**
 * The events in this node's record: number n is in slot n modulo their count, and gives its place to a later one when everybody has it, or
 * had the time to get it. Used in turn by the record's writers, but for what is said to be the merging thread's.
 */
public final class EventLog {
    private final NodeId self;
    private final long run;
    private final SelfRules rules;
    private int slots;
    private int maxBytes;
    private Duration patience = Duration.ZERO;
    /** Bytes of the value in each slot. */
    private int[] lengths = new int[0];

    private volatile boolean isShut;
    private volatile long last;
    /** Events up to this number may give way; written by the merging thread. */
    private volatile long released;

    // Of the publish under way; the lengths are a copy once there is an event in it.
    private int[] nextLengths = lengths;
    private long nextLast;

    /**
     * @param self whose
     * @param run tells this process's events from those of an earlier one
     */
    EventLog(final NodeId self, final long run, final SelfRules rules) {
        this.self = self;
        this.run = run;
        this.rules = rules;
    }

    /**
     * Before the first event.
     *
     * @param eventSlots how many there are, 0 for none
     * @param eventBytes of all of them
     * @param longestWait until one gives way
     */
    public void open(final int eventSlots, final int eventBytes, final Duration longestWait) {
        slots = eventSlots;
        maxBytes = eventBytes;
        patience = Arguments.notNull(longestWait, "longestWait");
        lengths = new int[eventSlots];
    }

    /** There is nobody to hear of events, or there is again. Any thread. */
    public void shut(final boolean isSo) {
        isShut = isSo;
    }

    /** {@return number of the last event, 0 before the first; any thread} */
    public long last() {
        return last;
    }

    /** Everybody has the events up to that number, or had the time to get them. Merging thread. */
    public void release(final long upToNumber) {
        released = Math.max(released, upToNumber);
    }

    /** {@return whether those that may not give way yet take more than half of the room; merging thread} */
    public boolean isCrowded() {
        final long newest = last; // first: the lengths are as new as that, or newer
        final int[] present = lengths;
        if (2 * (newest - released) > slots) {
            return true;
        }
        long bytes = 0;
        for (long number = released + 1; number <= newest; number++) {
            bytes += present[slotOf(number)];
        }
        return 2 * bytes > maxBytes;
    }

    /** A publish begins, and may come to nothing. */
    void begin() {
        if (isChanged()) {
            nextLengths = lengths;
        }
        nextLast = last;
    }

    private void setLength(final int slot, final int length) {
        if (!isChanged()) {
            nextLengths = lengths.clone();
        }
        nextLengths[slot] = length;
    }

    private boolean isChanged() {
        return nextLengths != lengths;
    }

    /** Gives an event its place and adds it to the writes, under that version. */
    void add(final SelfWrite event, final Writes writes, final long version) {
        if (slots == 0) {
            throw new LimitExceededException("this node publishes no events, eventSlots=0");
        }
        if (isShut) {
            throw new LifecycleException("cannot publish while the node does not run, nodeId=" + self);
        }
        final long number = nextLast + 1;
        if (number - slots > released) {
            throw full("eventSlots=" + slots);
        }
        final int slot = slotOf(number);
        setLength(slot, event.valueLength());
        event.number(slot, run, number);
        event.addTo(writes, version);
        nextLast = number;
    }

    /**
     * All events of a publish have been added: empties the oldest of the others where they are too long together.
     *
     * @return the version of the last write added
     */
    long makeRoom(final Writes writes, final long version) {
        if (!isChanged()) {
            return version;
        }
        long next = version;
        for (long number = first(); number <= last && sum(nextLengths) > maxBytes; number++) {
            if (nextLengths[slotOf(number)] > 0) {
                if (number > released) {
                    throw full("eventBytes=" + maxBytes);
                }
                next = clean(writes, next, number, 0);
            }
        }
        if (sum(nextLengths) > maxBytes) {
            throw new LimitExceededException("events too long, length=" + sum(nextLengths) + " eventBytes=" + maxBytes);
        }
        return next;
    }

    /** @return the first event whose slot is not given to another one */
    private long first() {
        return Math.max(1, nextLast - slots + 1);
    }

    private long clean(final Writes writes, final long version, final long number, final int length) {
        final int slot = slotOf(number);
        setLength(slot, length);
        final SelfWrite empty = new SelfWrite().emptyEvent(length);
        empty.number(slot, run, number);
        empty.addTo(writes, version + 1);
        return version + 1;
    }

    private BackPressureException full(final String limit) {
        return new BackPressureException(
                "earlier events are still on their way, try again within " + patience.toMillis() + " ms, " + limit,
                patience);
    }

    private int slotOf(final long number) {
        return (int) (number % slots);
    }

    private static int sum(final int[] values) {
        int sum = 0;
        for (final int value : values) {
            sum += value;
        }
        return sum;
    }

    /** Empties all events that are there, but for the number of the last. @return the version of the last write added */
    long cleanAll(final Writes writes, final long version) {
        long next = version;
        for (long number = first(); number <= last; number++) {
            final int length = rules.keepsNumber(number, last) ? EventDescriptor.TOPIC_OFFSET : 0;
            if (nextLengths[slotOf(number)] != length) {
                next = clean(writes, next, number, length);
            }
        }
        return next;
    }

    /** What was added is visible. */
    void commit() {
        if (isChanged()) {
            lengths = nextLengths;
            last = nextLast;
        }
    }
}

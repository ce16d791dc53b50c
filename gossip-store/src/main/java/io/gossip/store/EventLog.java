package io.gossip.store;

import io.gossip.BackPressureException;
import io.gossip.LifecycleException;
import io.gossip.LimitExceededException;
import io.gossip.NodeId;
import io.gossip.spi.Arguments;
import io.gossip.spi.annotation.Internal;
import java.time.Duration;
import java.util.function.Supplier;
import org.agrona.collections.IntArrayList;

/**
 * Assigns slots to the events in this node's record. Event n takes slot n modulo the slot count, and a slot is reused once all
 * members have received its event or have had the time to. Guarded by the writers' lock unless a method says otherwise.
 */
public final class EventLog {
    private final NodeId self;
    private final long run;
    private final SelfRules rules;
    private int slots;
    private int maxBytes;
    private Duration maxWait = Duration.ZERO;
    /** Bytes of the value in each slot. A publish changes only released slots, which {@link #isCrowded} does not read. */
    private int[] lengths = new int[0];

    private volatile boolean isShut;
    private volatile long last;
    /** Events up to this number may be replaced; written by the merging thread. */
    private volatile long released;

    /** Names the members that have yet to acknowledge events, or is null. */
    private volatile Supplier<String> awaited;

    private volatile boolean hasRefused;

    /** The last event that a clean-up may remove. Merging thread. */
    private long lastCleanable = Long.MAX_VALUE;

    /** The sum of the lengths. */
    private long totalLength;

    /** Pairs of a slot and its former length, for the changes of the publish in progress. */
    private final IntArrayList undo = new IntArrayList();

    private long nextLast;

    /**
     * Creates a log without slots.
     *
     * @param self this node
     * @param run distinguishes this process's events from those of an earlier one
     */
    EventLog(final NodeId self, final long run, final SelfRules rules) {
        this.self = self;
        this.run = run;
        this.rules = rules;
    }

    /**
     * Sets the limits. Must be called before the first event.
     *
     * @param eventSlots the number of slots, 0 to disable events
     * @param eventBytes the total length of all retained events
     * @param longestWait the longest time until a slot is released
     */
    public void open(final int eventSlots, final int eventBytes, final Duration longestWait) {
        slots = eventSlots;
        maxBytes = eventBytes;
        maxWait = Arguments.notNull(longestWait, "longestWait");
        lengths = new int[eventSlots];
        totalLength = 0;
        undo.clear();
    }

    /** Refuses events because the node is not running, or accepts them again. Any thread. */
    public void shut(final boolean isRefusing) {
        isShut = isRefusing;
    }

    /** {@return the random number that distinguishes this process's events from those of an earlier one; any thread} */
    public long run() {
        return run;
    }

    /** {@return number of the last event, 0 before the first; any thread} */
    public long last() {
        return last;
    }

    /** Allows the events up to that number to be replaced. Merging thread. */
    public void release(final long upToNumber) {
        released = Math.max(released, upToNumber);
    }

    /**
     * Sets the source of the member ids that a {@link BackPressureException} names. Merging thread.
     *
     * @param members called on the publishing thread; returns an empty string if no member is awaited
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag")
    public void waitFor(final Supplier<String> members) {
        awaited = Arguments.notNull(members, "members");
    }

    /**
     * {@return whether an event was refused for lack of room since the last call; merging thread}
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag")
    public boolean takeRefusal() {
        final boolean result = hasRefused;
        hasRefused = false;
        return result;
    }

    /**
     * Makes a clean-up do nothing if an event above this number has been published, which no member may have seen yet. Merging thread.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag")
    public void allowCleaning(final long upToNumber) {
        lastCleanable = upToNumber;
    }

    /** {@return whether the unreleased events take more than half of the slots or bytes; merging thread} */
    public boolean isCrowded() {
        final long newest = last; // read first, so that the lengths are at least as recent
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

    /** Starts a publish, and discards the changes of one that was not committed. */
    void begin() {
        for (int i = undo.size() - 2; i >= 0; i -= 2) {
            replaceLength(undo.getInt(i), undo.getInt(i + 1));
        }
        undo.clear();
        nextLast = last;
    }

    private void setLength(final int slot, final int length) {
        undo.ensureCapacity(undo.size() + 2); // a full heap must not leave half a pair
        undo.addInt(slot);
        undo.addInt(lengths[slot]);
        replaceLength(slot, length);
    }

    private void replaceLength(final int slot, final int length) {
        totalLength += length - lengths[slot];
        lengths[slot] = length;
    }

    private boolean isChanged() {
        return !undo.isEmpty();
    }

    /** Gives an event its slot and adds it to the writes, under that version. */
    void add(final SelfWrite event, final Writes writes, final long version) {
        if (slots == 0) {
            throw new LimitExceededException(
                    "events are disabled on this node, eventSlots=0: raise eventSlots in MessageLimits");
        }
        if (isShut) {
            throw new LifecycleException("cannot publish while the node is not running, nodeId=" + self);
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
     * Empties the oldest events until those of this publish fit into the byte limit.
     *
     * @return the version of the last write added
     */
    long makeRoom(final Writes writes, final long version) {
        if (!isChanged()) {
            return version;
        }
        long next = version;
        for (long number = first(); number <= last && totalLength > maxBytes; number++) {
            if (lengths[slotOf(number)] > 0) {
                if (number > released) {
                    throw full("eventBytes=" + maxBytes);
                }
                next = clean(writes, next, number, 0);
            }
        }
        if (totalLength > maxBytes) {
            throw new LimitExceededException("events too long, length=" + totalLength + " eventBytes=" + maxBytes);
        }
        return next;
    }

    /** Returns the oldest event whose slot has not been reused. */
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
        hasRefused = true;
        final String members = awaited == null ? "" : awaited.get();
        return new BackPressureException(
                "earlier events are still being delivered, try again within " + maxWait.toMillis() + " ms, "
                        + (members.isEmpty() ? "" : "waitingFor=" + members + " ") + limit,
                maxWait);
    }

    private int slotOf(final long number) {
        return (int) (number % slots);
    }

    /** Empties all events, keeping only the number of the last. Returns the version of the last write added. */
    long cleanAll(final Writes writes, final long version) {
        if (last > lastCleanable) {
            return version;
        }
        long next = version;
        for (long number = first(); number <= last; number++) {
            final int length = rules.keepsNumber(number, last) ? EventDescriptor.TOPIC_OFFSET : 0;
            if (lengths[slotOf(number)] != length) {
                next = clean(writes, next, number, length);
            }
        }
        return next;
    }

    /** Records that the publish has become visible. */
    void commit() {
        if (isChanged()) {
            undo.clear();
            last = nextLast;
        }
    }
}

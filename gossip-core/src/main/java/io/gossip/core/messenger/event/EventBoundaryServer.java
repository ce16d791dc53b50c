package io.gossip.core.messenger.event;

import io.gossip.Generation;
import io.gossip.core.join.Handshakes;
import io.gossip.core.membership.Member;
import io.gossip.core.wire.Letter;
import io.gossip.core.wire.LetterKind;
import io.gossip.store.EventLog;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.agrona.collections.Long2LongHashMap;

/**
 * Tells a new member which of this node's events preceded its join. The member reports how long ago it joined, so no clocks are
 * compared. An event that was published after this node saw the member up never counts as earlier, however long the request was delayed.
 * Protocol thread only.
 */
public final class EventBoundaryServer {
    /** The number of batches of events whose time is remembered. */
    private static final int HISTORY_LENGTH = 1_024;

    /** The number of removed members that are remembered. */
    private static final int MAX_REMOVED = 1_024;

    private static final long UNKNOWN = -1;

    private final EventLog events;
    private final Handshakes handshakes;
    private final long forgetAfterNs;

    /** The last event when each member first came up in its current generation. A member that came up before the first event has no entry. */
    private final Long2LongHashMap lastWhenUp = new Long2LongHashMap(0);

    /** The removed members that had been up, oldest first. One that was only cut off can return and ask. */
    private final Map<MemberGeneration, Removal> removed = new LinkedHashMap<>();

    /** The last entry that was evicted from {@link #removed}, or null. */
    private Removal lastEvicted;

    // A ring of the last event of each batch and the time at which it was sent. Null until the first event.
    private long[] numbers;
    private long[] timesNs;
    private long batchCount;

    private final long startNs;
    private final long lastAtStart;
    private long lastSeen;

    private record MemberGeneration(long hash, Generation generation) {}

    private record Removal(long lastWhenUp, long timeNs) {}

    public EventBoundaryServer(
            final EventLog events, final Handshakes handshakes, final long forgetAfterNs, final long nowNs) {
        this.forgetAfterNs = forgetAfterNs;
        this.events = events;
        this.handshakes = handshakes;
        this.startNs = nowNs;
        this.lastAtStart = events.last();
        this.lastSeen = lastAtStart;
    }

    /** Notes that this node's latest writes are being disseminated. */
    public void onWrite(final long nowNs) {
        final long last = events.last();
        if (last == lastSeen) {
            return;
        }
        if (timesNs == null) {
            numbers = new long[HISTORY_LENGTH];
            timesNs = new long[HISTORY_LENGTH];
        }
        final int index = (int) (batchCount++ % HISTORY_LENGTH);
        numbers[index] = last;
        timesNs[index] = nowNs;
        lastSeen = last;
    }

    /** Notes that a member is up, or has a new generation. Called before the application can see that. */
    public void onUp(final Member member) {
        final long last = events.last();
        if (member.tryMarkFirstUp() && last > 0) {
            lastWhenUp.put(member.hash(), last);
        }
    }

    /** Notes that a member was removed from the table, and drops the removals that are older than their tombstones. */
    public void onRemoved(final Member member, final long nowNs) {
        final long last = lastWhenUp.remove(member.hash());
        if (member.hasBeenUp()) {
            removed.putIfAbsent(
                    new MemberGeneration(member.hash(), member.incarnation().generation()), new Removal(last, nowNs));
        }
        final Iterator<Removal> oldest = removed.values().iterator();
        while (oldest.hasNext()) {
            final Removal removal = oldest.next();
            if (removed.size() <= MAX_REMOVED && nowNs - removal.timeNs() <= forgetAfterNs) {
                break;
            }
            lastEvicted = removal;
            oldest.remove();
        }
    }

    /**
     * Answers a request.
     *
     * @param neighbor the member whose packet carried it, which is its source or a relay
     */
    public void onRequest(final Letter request, final Member source, final Member neighbor, final long nowNs) {
        final long[] fields = Handshakes.decodeOrNull(request, 3);
        if (fields == null || (fields[0] | fields[2]) < 0) {
            return;
        }
        final long last = Math.min(
                lastBefore(fields[2], nowNs),
                lastWhenFirstUp(source, new Generation(fields[0], fields[1]), fields[2], nowNs));
        final byte[] value = last == UNKNOWN
                ? Handshakes.encode()
                : Handshakes.encode(events.run(), last, nowNs - sentNs(last, nowNs));
        handshakes.reply(request, neighbor, LetterKind.EARLIER, value);
    }

    /**
     * Returns the last event when a generation of a member first came up, {@link Long#MAX_VALUE} if it has not been up, or {@link #UNKNOWN}
     * if that may have been forgotten since its join.
     */
    private long lastWhenFirstUp(final Member member, final Generation generation, final long ageNs, final long nowNs) {
        final Removal removal = removed.get(new MemberGeneration(member.hash(), generation));
        if (removal != null) {
            return removal.lastWhenUp();
        }
        if (lastEvicted != null && nowNs - lastEvicted.timeNs() <= ageNs) {
            return UNKNOWN;
        }
        final boolean wasUp =
                member.hasBeenUp() && member.incarnation().generation().equals(generation);
        return wasUp ? lastWhenUp.get(member.hash()) : Long.MAX_VALUE;
    }

    /** Returns a time by which an event had been published. */
    private long sentNs(final long number, final long nowNs) {
        if (number <= lastAtStart) {
            return startNs;
        }
        long timeNs = nowNs;
        for (long batch = batchCount - 1; batch >= Math.max(0, batchCount - HISTORY_LENGTH); batch--) {
            final int index = (int) (batch % HISTORY_LENGTH);
            if (numbers[index] < number) {
                break;
            }
            timeNs = timesNs[index];
        }
        return timeNs;
    }

    /** Returns the last event that is at least so old, or {@link #UNKNOWN} if the history does not reach back that far. */
    private long lastBefore(final long ageNs, final long nowNs) {
        final long oldest = Math.max(0, batchCount - HISTORY_LENGTH);
        for (long batch = batchCount - 1; batch >= oldest; batch--) {
            final int index = (int) (batch % HISTORY_LENGTH);
            if (nowNs - timesNs[index] >= ageNs) {
                return numbers[index];
            }
        }
        return oldest == 0 && (lastAtStart == 0 || nowNs - startNs >= ageNs) ? lastAtStart : UNKNOWN;
    }
}

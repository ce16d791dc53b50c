package io.gossip.store.journal;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Tracks the remaining times to live that the journal file holds. The file gets one with each value that has one, and
 * again when half of it has passed. The notes are sorted by when that is, so a write of the journal costs only those that
 * changed or are due. Not thread-safe.
 */
final class TimesLeft {
    private final Map<String, Note> byKey = new HashMap<>();
    private final NavigableSet<Note> byDue =
            new TreeSet<>(Comparator.comparingLong(Note::dueNs).thenComparing(Note::key));

    // Times are kept relative to the first one seen, because a nanosecond clock may overflow.
    private boolean hasOrigin;
    private long originNs;
    private long elapsedNs;

    /** The file says that the key has {@code leftNs} to live, and half of that has passed at {@code dueNs} or later. */
    private record Note(String key, long leftNs, long dueNs) {}

    /** Starts a generation with the times that were recovered. They are checked at the next write. */
    void begin(final Map<String, Long> recovered) {
        clear();
        recovered.forEach((key, leftNs) -> add(new Note(key, leftNs, Long.MIN_VALUE)));
    }

    /** Forgets all notes, because a new file is written. */
    void clear() {
        byKey.clear();
        byDue.clear();
    }

    /** Sets the time of the write that begins. */
    void advanceTo(final long nowNs) {
        if (!hasOrigin) {
            hasOrigin = true;
            originNs = nowNs;
        }
        elapsedNs = nowNs - originNs;
    }

    /** Adds the time to live of a value that was just added to a record, if it has one. */
    void onValue(final String key, final Map<String, Long> timesLeftNs, final EntryEncoder entries) {
        onRemoved(key);
        final long leftNs = timesLeftNs.getOrDefault(key, 0L);
        if (leftNs > 0) {
            note(key, leftNs, entries);
        }
    }

    void onRemoved(final String key) {
        final Note note = byKey.remove(key);
        if (note != null) {
            byDue.remove(note);
        }
    }

    /** Returns the keys whose times to live {@link #noteHalved} needs. */
    List<String> dueKeys() {
        final List<String> keys = new ArrayList<>();
        for (final Note note : byDue) {
            if (note.dueNs() > elapsedNs) {
                break;
            }
            keys.add(note.key());
        }
        return keys;
    }

    /** Adds the times to live of which half has passed since they were noted. */
    void noteHalved(final Map<String, Long> timesLeftNs, final EntryEncoder entries) {
        while (!byDue.isEmpty() && byDue.first().dueNs() <= elapsedNs) {
            final Note note = byDue.first();
            onRemoved(note.key());
            final long leftNs = timesLeftNs.getOrDefault(note.key(), 0L);
            if (leftNs > note.leftNs() / 2) {
                // A time to live runs only while the node does.
                add(new Note(note.key(), note.leftNs(), elapsedNs + leftNs - note.leftNs() / 2));
            } else if (leftNs > 0) {
                note(note.key(), leftNs, entries);
            }
        }
    }

    /** Returns the nanoseconds from the last write until the next note is due, or {@link Long#MAX_VALUE}. */
    long untilNextNs() {
        return byDue.isEmpty()
                ? Long.MAX_VALUE
                : Math.max(elapsedNs, byDue.first().dueNs()) - elapsedNs;
    }

    private void note(final String key, final long leftNs, final EntryEncoder entries) {
        entries.timeLeft(key, leftNs);
        add(new Note(key, leftNs, elapsedNs + leftNs - leftNs / 2));
    }

    private void add(final Note note) {
        byKey.put(note.key(), note);
        byDue.add(note);
    }
}

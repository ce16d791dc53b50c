package io.gossip.store.journal;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.agrona.DirectBuffer;

/**
 * Tracks the remaining times to live that the journal file holds. The file gets one with each value that has one, and
 * again when half of it has passed. The notes are sorted by when that is, so a write of the journal costs only those that
 * changed or are due. The note of a key that has lost its time to live stays until it is due or the file is rewritten, so that other
 * writes need no lookup. Not thread-safe.
 */
final class TimesLeft {
    private static final int FILTER_BITS = 1 << 12;

    private final Map<String, Note> byKey = new HashMap<>();
    private final NavigableSet<Note> byDue =
            new TreeSet<>(Comparator.comparingLong(Note::dueNs).thenComparing(Note::key));

    /** The times to live of the copy that is being encoded. */
    private Map<String, Long> timesLeftNs = Map.of();
    /** The hashes of their keys, so that most other keys need not be decoded. */
    private final BitSet filter = new BitSet(FILTER_BITS);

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

    /** Sets the times to live of the copy that is encoded next. */
    void use(final Map<String, Long> ofCopy) {
        timesLeftNs = ofCopy;
        filter.clear();
        if (!ofCopy.isEmpty()) {
            for (final String key : ofCopy.keySet()) {
                filter.set(Arrays.hashCode(key.getBytes(StandardCharsets.UTF_8)) & (FILTER_BITS - 1));
            }
        }
    }

    /** Adds the time to live of a value that was just added to a record, if it has one. */
    void onValue(final DirectBuffer buffer, final int keyOffset, final int keyLength, final EntryEncoder entries) {
        int hash = 1; // as specified for Arrays.hashCode
        for (int i = 0; i < keyLength; i++) {
            hash = 31 * hash + buffer.getByte(keyOffset + i);
        }
        if (filter.get(hash & (FILTER_BITS - 1))) {
            final String key = buffer.getStringWithoutLengthUtf8(keyOffset, keyLength);
            final long leftNs = timesLeftNs.getOrDefault(key, 0L);
            if (leftNs > 0) {
                note(key, leftNs, entries);
            }
        }
    }

    /** Returns all keys that have a note. */
    List<String> allKeys() {
        return new ArrayList<>(byKey.keySet());
    }

    /** Returns the keys of which half the noted time may have passed. */
    List<String> dueKeys() {
        if (byDue.isEmpty() || byDue.first().dueNs() > elapsedNs) {
            return List.of();
        }
        final List<String> keys = new ArrayList<>();
        for (final Note note : byDue) {
            if (note.dueNs() > elapsedNs) {
                break;
            }
            keys.add(note.key());
        }
        return Collections.unmodifiableList(keys);
    }

    /**
     * Adds the times to live of those keys of which half has passed since they were noted.
     *
     * @param isExact whether any time that has passed counts
     */
    void update(final List<String> keys, final boolean isExact, final EntryEncoder entries) {
        for (int i = 0; i < keys.size(); i++) {
            final Note note = byKey.get(keys.get(i));
            final long leftNs = timesLeftNs.getOrDefault(note.key(), 0L);
            if (isExact ? leftNs >= note.leftNs() : leftNs > note.leftNs() / 2) {
                // A time to live runs only while the node does.
                add(new Note(note.key(), note.leftNs(), elapsedNs + leftNs - note.leftNs() / 2));
            } else if (leftNs > 0) {
                note(note.key(), leftNs, entries);
            } else {
                byDue.remove(note);
                byKey.remove(note.key());
            }
        }
    }

    private void note(final String key, final long leftNs, final EntryEncoder entries) {
        entries.timeLeft(key, leftNs);
        add(new Note(key, leftNs, elapsedNs + leftNs - leftNs / 2));
    }

    private void add(final Note note) {
        final Note replaced = byKey.put(note.key(), note);
        if (replaced != null) {
            byDue.remove(replaced);
        }
        byDue.add(note);
    }
}

package io.gossip.memberlist.serf;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Detects duplicate events or queries within a window of Lamport times. Messages older than the window count as duplicates. */
final class RecentMessages<T> {
    private static final int WINDOW = 512;
    private static final int MAX = 2_048;

    private final TreeMap<Long, Set<T>> byTime = new TreeMap<>();
    private long floor;
    private int size;

    /** Treats all messages before the given time as duplicates. */
    void ignoreBefore(final long time) {
        floor = Math.max(floor, time);
        while (!byTime.isEmpty() && byTime.firstKey() < floor) {
            size -= byTime.pollFirstEntry().getValue().size();
        }
    }

    /** Records a message and returns whether it is new. */
    boolean add(final long time, final T message) {
        if (time < floor
                || !byTime.computeIfAbsent(time, at -> new LinkedHashSet<>()).add(message)) {
            return false;
        }
        size++;
        ignoreBefore(byTime.lastKey() - WINDOW);
        if (size > MAX) {
            ignoreBefore(byTime.firstKey() + 1);
        }
        return true;
    }

    /** Returns the messages in the window, by time. */
    SortedMap<Long, Set<T>> all() {
        return Collections.unmodifiableSortedMap(byTime);
    }
}

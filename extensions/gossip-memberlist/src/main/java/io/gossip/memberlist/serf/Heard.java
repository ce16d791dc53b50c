package io.gossip.memberlist.serf;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** What was heard already, since news comes from several sides. What is older than the memory of it counts as heard. */
final class Heard<T> {
    private static final int WINDOW = 512;
    private static final int MAX = 2_048;

    private final TreeMap<Long, Set<T>> byTime = new TreeMap<>();
    private long floor;
    private int size;

    /** Takes everything before a time for heard. */
    void ignoreBefore(final long time) {
        floor = Math.max(floor, time);
        while (!byTime.isEmpty() && byTime.firstKey() < floor) {
            size -= byTime.pollFirstEntry().getValue().size();
        }
    }

    /** @return whether it is new */
    boolean add(final long time, final T what) {
        if (time < floor
                || !byTime.computeIfAbsent(time, at -> new LinkedHashSet<>()).add(what)) {
            return false;
        }
        size++;
        ignoreBefore(byTime.lastKey() - WINDOW);
        if (size > MAX) {
            ignoreBefore(byTime.firstKey() + 1);
        }
        return true;
    }

    /** @return all that is remembered, by time */
    SortedMap<Long, Set<T>> all() {
        return Collections.unmodifiableSortedMap(byTime);
    }
}

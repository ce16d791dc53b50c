package io.gossip.core.callback;

import java.util.ArrayList;
import java.util.List;

/**
 * A thread-safe list that can be iterated without allocating an iterator, and therefore also on a full heap.
 *
 * @param <T> the type of the elements
 */
public final class CopyOnWriteArray<T> {
    private final List<T> elements = new ArrayList<>();
    private final T[] empty;
    private volatile T[] snapshot;

    /** Creates an empty list from an array of length 0. */
    public CopyOnWriteArray(final T[] empty) {
        this.empty = empty;
        this.snapshot = empty;
    }

    public synchronized void add(final T element) {
        elements.add(element);
        snapshot = elements.toArray(empty);
    }

    public synchronized void remove(final Object element) {
        elements.remove(element);
        snapshot = elements.toArray(empty);
    }

    /** Returns the current elements. The caller must not modify the array. */
    public T[] snapshot() {
        return snapshot;
    }
}

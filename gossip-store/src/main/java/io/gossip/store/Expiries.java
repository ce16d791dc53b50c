package io.gossip.store;

import io.gossip.StoreKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The deadlines of this node's keys that have a time to live, in a binary heap: a write, a cancellation or an expiry
 * costs the logarithm of their number. A time to live starts when {@link #due} first sees it, so a write needs no clock.
 * The next write of the key cancels it.
 *
 * <p>The keys of one publish form a <em>batch</em>. They start together, and those with the same deadline are due together. The
 * journal does not record batches, so all restored keys count as one.
 *
 * <p>Guarded by the writers' lock, except for {@link #changes} and {@link #contains}.
 */
final class Expiries {
    // Positions outside the heap.
    private static final int NOT_WRITTEN = -1;
    private static final int NOT_STARTED = -2;

    private static final int MIN_STEP_KEYS = 1 << 10;
    private static final int MAX_STEP_KEYS = 1 << 14;

    // By name: strings are comparable, which keeps the map fast if their hash codes collide.
    private final Map<String, Expiry> byKey = new ConcurrentHashMap<>();
    // Those that have started, by deadline and then by batch.
    private Expiry[] heap = {};
    private int size;
    private long nextSequence;
    // The end of a list in the order of the writes.
    private Expiry newest;
    // From this one to the end of the list, none has started.
    private Expiry firstUnstarted;
    private int batch;
    private long changesAtLastStep;
    private volatile long changes;

    /** The time to live of one key. It is outside the list between {@link #makeRoom} and {@link #onWritten}. */
    private static final class Expiry {
        final StoreKey<?> key;
        final long sequence;
        int position = NOT_WRITTEN;
        long ttlNs;
        int batch;
        long deadlineNs;
        // The version of the record after the write.
        long version;
        Expiry older;
        Expiry newer;

        Expiry(final StoreKey<?> key, final long sequence) {
            this.key = key;
            this.sequence = sequence;
        }

        boolean isStarted() {
            return position >= 0;
        }

        int compareDue(final Expiry other) {
            return deadlineNs == other.deadlineNs
                    ? Integer.compare(batch, other.batch)
                    : Long.signum(deadlineNs - other.deadlineNs);
        }

        boolean isBefore(final Expiry other) {
            return compareDue(other) < 0;
        }

        /** Another thread may ask with a time from before the start, so the result is capped. */
        long leftNs(final long nowNs) {
            return Math.max(1, isStarted() ? Math.min(ttlNs, deadlineNs - nowNs) : ttlNs);
        }
    }

    /** Allocates what {@link #onWritten} needs, because that runs after the publish and must not fail. */
    void makeRoom(final List<SelfWrite> writes) {
        for (int i = 0; i < writes.size(); i++) {
            if (writes.get(i).ttlNs() > 0) {
                makeRoomFor(writes.get(i).key());
            }
        }
    }

    private Expiry makeRoomFor(final StoreKey<?> key) {
        Expiry expiry = byKey.get(key.name());
        if (expiry == null) {
            if (byKey.size() >= heap.length) {
                heap = Arrays.copyOf(heap, 2 * byKey.size() + 1);
            }
            expiry = new Expiry(key, nextSequence++);
            byKey.put(key.name(), expiry);
        }
        return expiry;
    }

    /** Applies the writes of a publish, or undoes {@link #makeRoom} if it failed. Does not allocate. */
    void onWritten(final List<SelfWrite> writes, final boolean isVisible, final long version) {
        batch++;
        for (int i = 0; i < writes.size() && !byKey.isEmpty(); i++) {
            final SelfWrite write = writes.get(i);
            final Expiry expiry =
                    write.key() == null ? null : byKey.get(write.key().name());
            if (isVisible && write.ttlNs() > 0) {
                restart(expiry, write.ttlNs(), version);
            } else if (expiry != null && (isVisible || expiry.position == NOT_WRITTEN)) {
                cancel(expiry);
            }
        }
    }

    /** Returns whether a key has a time to live, or is about to get one. Lock-free. */
    boolean contains(final StoreKey<?> key) {
        return byKey.containsKey(key.name());
    }

    /** Gives a time to live to a value that exists already. */
    void limit(final StoreKey<?> key, final long ttlNs, final long version) {
        restart(makeRoomFor(key), ttlNs, version);
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // written under the lock only
    private void restart(final Expiry expiry, final long ttlNs, final long version) {
        unlink(expiry);
        expiry.older = newest;
        if (newest != null) {
            newest.newer = expiry;
        }
        newest = expiry;
        expiry.version = version;
        expiry.ttlNs = ttlNs;
        expiry.batch = batch;
        expiry.position = NOT_STARTED;
        if (firstUnstarted == null) {
            firstUnstarted = expiry;
        }
        changes++;
    }

    /** Takes a time to live out of the heap and the list. */
    @SuppressWarnings("ReferenceEquality")
    private void unlink(final Expiry expiry) {
        if (expiry.isStarted()) {
            removeFromHeap(expiry);
        } else if (firstUnstarted == expiry) {
            firstUnstarted = expiry.newer;
        }
        if (expiry.older != null) {
            expiry.older.newer = expiry.newer;
        }
        if (expiry.newer != null) {
            expiry.newer.older = expiry.older;
        } else if (newest == expiry) {
            newest = expiry.older;
        }
        expiry.older = null;
        expiry.newer = null;
    }

    private void cancel(final Expiry expiry) {
        byKey.remove(expiry.key.name());
        unlink(expiry);
    }

    private void removeFromHeap(final Expiry expiry) {
        final Expiry last = heap[--size];
        place(last, expiry.position);
        heap[size] = null;
        if (last.position < size) {
            siftUp(last);
            siftDown(last);
        }
    }

    /** Returns the number of keys for the next bounded step. It rises with the rate of writes, so that expiry keeps up with them. */
    int nextStepKeys() {
        final long written = changes - changesAtLastStep;
        changesAtLastStep = changes;
        return (int) Math.min(MAX_STEP_KEYS, MIN_STEP_KEYS + written);
    }

    /**
     * Starts new times to live and returns expired keys, oldest first. They stay queued until {@link #onExpired}.
     *
     * @param maxKeys the most keys to start and the most to return, which are exceeded only to complete a batch
     */
    List<StoreKey<?>> due(final long nowNs, final int maxKeys) {
        start(nowNs, maxKeys);
        if (!isDue(0, nowNs)) {
            return List.of();
        }
        final List<Expiry> due = new ArrayList<>();
        final Queue<Expiry> candidates = new PriorityQueue<>(Expiry::compareDue);
        for (Expiry next = heap[0]; next != null; next = candidates.poll()) {
            if (due.size() >= maxKeys && due.get(due.size() - 1).isBefore(next)) {
                break;
            }
            due.add(next);
            for (int child = 2 * next.position + 1; child <= 2 * next.position + 2; child++) {
                if (isDue(child, nowNs)) {
                    candidates.add(heap[child]);
                }
            }
        }
        due.sort(Comparator.comparingLong(expiry -> expiry.sequence));
        return due.stream().<StoreKey<?>>map(expiry -> expiry.key).toList();
    }

    private void start(final long nowNs, final int maxKeys) {
        for (int count = 0; firstUnstarted != null; count++) {
            final Expiry expiry = firstUnstarted;
            if (count >= maxKeys && expiry.batch != expiry.older.batch) {
                return;
            }
            expiry.deadlineNs = nowNs + expiry.ttlNs;
            place(expiry, size);
            size++;
            firstUnstarted = expiry.newer;
            siftUp(expiry);
        }
    }

    private boolean isDue(final int position, final long nowNs) {
        return position < size && heap[position].deadlineNs - nowNs <= 0;
    }

    /** Forgets keys that {@link #due} has returned. Does not allocate. */
    void onExpired(final List<StoreKey<?>> keys) {
        for (int i = 0; i < keys.size(); i++) {
            cancel(byKey.get(keys.get(i).name()));
        }
    }

    /** Returns the nanoseconds until {@link #due} has more to do, from 0, or {@link Long#MAX_VALUE}. */
    long leftNs(final long nowNs) {
        if (firstUnstarted != null) {
            return 0;
        }
        return size == 0 ? Long.MAX_VALUE : Math.max(0, heap[0].deadlineNs - nowNs);
    }

    /** Returns the remaining time to live of a key, at least 1, or 0 if it has none. */
    long leftNs(final StoreKey<?> key, final long nowNs) {
        final Expiry expiry = byKey.get(key.name());
        return expiry == null ? 0 : expiry.leftNs(nowNs);
    }

    void forEach(final long nowNs, final TimeLeftVisitor visitor) {
        final List<Expiry> all = new ArrayList<>(byKey.values());
        all.sort(Comparator.comparingLong(expiry -> expiry.sequence));
        all.forEach(expiry -> visitor.onTimeLeft(expiry.key.name(), expiry.leftNs(nowNs)));
    }

    /** Copies the times to live of the keys that were written after a version, and of some named keys. */
    void copyTo(final RecordCopy copy, final long versionExclusive, final List<String> keys, final long nowNs) {
        for (Expiry expiry = newest; expiry != null && expiry.version > versionExclusive; expiry = expiry.older) {
            copy.addTimeLeft(expiry.key.name(), expiry.leftNs(nowNs));
        }
        for (int i = 0; i < keys.size(); i++) { // avoids allocating an iterator
            final String key = keys.get(i);
            final Expiry expiry = byKey.get(key);
            if (expiry != null) {
                copy.addTimeLeft(key, expiry.leftNs(nowNs));
            }
        }
    }

    /** Marks all keys as written at a version, because a new generation numbers its writes anew. */
    void renumber(final long version) {
        for (Expiry expiry = newest; expiry != null; expiry = expiry.older) {
            expiry.version = version;
        }
    }

    /** Returns a count that rises with every write that has a time to live. Any thread. */
    long changes() {
        return changes;
    }

    private void siftUp(final Expiry expiry) {
        while (expiry.position > 0 && expiry.isBefore(heap[(expiry.position - 1) / 2])) {
            swap(expiry, heap[(expiry.position - 1) / 2]);
        }
    }

    private void siftDown(final Expiry expiry) {
        for (int left = 2 * expiry.position + 1; left < size; left = 2 * expiry.position + 1) {
            final Expiry child = left + 1 < size && heap[left + 1].isBefore(heap[left]) ? heap[left + 1] : heap[left];
            if (!child.isBefore(expiry)) {
                return;
            }
            swap(expiry, child);
        }
    }

    private void swap(final Expiry a, final Expiry b) {
        final int position = a.position;
        place(a, b.position);
        place(b, position);
    }

    private void place(final Expiry expiry, final int position) {
        heap[position] = expiry;
        expiry.position = position;
    }
}

package io.gossip.store;

import java.util.List;

/**
 * Decides how many keys an {@link OverwriteTable} provides for. Every value of up to 8 bytes may have a cell. Longer ones share
 * a fixed part of the heap, and the other keys take the lock. Catching an {@link OutOfMemoryError} would not do instead: a
 * table that has filled the heap leaves none for its fold or for the application.
 *
 * <p>Keys are served in the order of their first overwrite and in groups of 64, so keys with shorter values between them count
 * too. The buffers of a fold keep the size of the largest one so far, which is about 100 bytes and twice the value for each key
 * in it. {@link SharedPageBudget} limits the sum over all stores. Guarded by the writers' lock.
 */
final class CellBudget {
    private static final int HEAP_DIVISOR = 16;

    /** The heap that a cell takes with its wide nodes, its retained key and its part of the buffers of a fold, rounded up. */
    static final int BYTES_PER_WIDE_CELL = 1 << 10;

    private final int maxWideCells;

    private int liveCount;
    // The keys that were created with a narrow value, or the most cells that were in use if that is more.
    private int demand;

    CellBudget(final long maxHeap) {
        maxWideCells = (int) Math.min(maxHeap / HEAP_DIVISOR / BYTES_PER_WIDE_CELL, Integer.MAX_VALUE / 2);
    }

    /** Returns the number of cells that may hold values of more than 8 bytes. */
    int maxWideCells() {
        return maxWideCells;
    }

    /** Accounts for writes that went directly to the log and left it with that many values. */
    void onPublished(final List<SelfWrite> batch, final int newLiveCount, final int usedCells) {
        int newKeys = newLiveCount - liveCount;
        for (int i = 0; i < batch.size() && newKeys > 0; i++) {
            if (batch.get(i).isNarrow()) {
                demand++;
                newKeys--;
            }
        }
        liveCount = newLiveCount;
        demand = Math.min(newLiveCount, Math.max(demand, usedCells));
    }

    /** Returns the number of keys that need room in the table of a log with that many values. */
    int keyCount(final int values) {
        return Math.min(values, demand + maxWideCells);
    }
}

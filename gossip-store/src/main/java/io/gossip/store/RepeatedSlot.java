package io.gossip.store;

import io.gossip.spi.NioBuffer;
import java.util.Arrays;

/** Looks whether two writes are of one slot: few by comparing each pair, more by an index. Reused; one thread. */
final class RepeatedSlot {
    private static final int MAX_PAIRWISE = 16;

    private int[] places = {};

    /** @return whether there is one that two of the writes have, those that are skipped included */
    boolean isIn(final Writes writes) {
        return writes.end() <= MAX_PAIRWISE ? hasPair(writes) : hasPairByIndex(writes);
    }

    private static boolean hasPair(final Writes writes) {
        for (int i = 1; i < writes.end(); i++) {
            for (int j = 0; j < i; j++) {
                if (areOfOneSlot(writes, i, j)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean hasPairByIndex(final Writes writes) {
        final int size = Integer.highestOneBit(writes.end()) << 2;
        if (places.length < size) {
            places = new int[size];
        } else {
            Arrays.fill(places, 0, size, 0);
        }
        for (int i = 0; i < writes.end(); i++) {
            int place = ViewDescriptor.hash(writes.slot(i)) & size - 1;
            while (places[place] != 0) {
                if (areOfOneSlot(writes, i, places[place] - 1)) {
                    return true;
                }
                place = place + 1 & size - 1;
            }
            places[place] = i + 1;
        }
        return false;
    }

    private static boolean areOfOneSlot(final Writes writes, final int i, final int j) {
        if (!ViewDescriptor.maySlotsBeSame(writes.slot(i), writes.slot(j))) {
            return false;
        }
        final NioBuffer key = writes.buffer(i);
        final NioBuffer other = writes.buffer(j);
        for (int k = 0; k < writes.keyLength(i); k++) {
            if (key.getByte(writes.keyOffset(i) + k) != other.getByte(writes.keyOffset(j) + k)) {
                return false;
            }
        }
        return true;
    }
}

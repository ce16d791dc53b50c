package io.gossip.core.antientropy;

import io.gossip.store.KeyedHash;
import io.gossip.store.MergeOutcome;
import io.gossip.store.OwnerStore;

/**
 * Whose records the packet that is being read has changed so far. Each change takes as long as the record is long, and a
 * packet has room for thousands of chunks of one key: without a limit the time would grow with both. Nodes send one chunk of
 * an owner in a packet, so this is for those that do something else.
 *
 * <p>Of two owners with one place the later one is known, so a record may be changed once more for each other one that has
 * its place. Who sends cannot choose such owners: places are by a secret. Protocol thread only.
 */
public final class MergeLimiter {
    /** As many changes as a datagram has room for are not looked at. */
    public static final int FREE = 16;

    private static final int PLACES = 1 << 12;

    private final OwnerStore store;
    private int changes;
    // Null but in a packet with so many.
    private long[] places;

    /** @param store what the packet changes */
    public MergeLimiter(final OwnerStore store) {
        this.store = store;
    }

    /** None has been changed yet. */
    public void beginPacket() {
        changes = 0;
        if (places != null) {
            places = null;
        }
    }

    /** Whether the packet has changed the owner's record already, after {@value #FREE} changes of any. */
    public boolean contains(final long ownerHash) {
        return places != null && ownerHash != KeyedHash.NOBODY && places[placeOf(ownerHash)] == ownerHash;
    }

    private int placeOf(final long ownerHash) {
        return (int) store.hash().mix(ownerHash, store.indexSeed(), 0, 0) & PLACES - 1;
    }

    /** Notes what came of a chunk, if that may have taken as long as the owner's record is long. */
    public void add(final long ownerHash, final MergeOutcome outcome) {
        final boolean isLong =
                switch (outcome) {
                    case PUBLISHED, STAGED -> true;
                    case REFUSED -> store.replica().owner(ownerHash) != null; // else it was not even looked through
                    default -> false;
                };
        if (!isLong || ++changes < FREE) {
            return;
        }
        if (places == null) {
            places = new long[PLACES];
        }
        places[placeOf(ownerHash)] = ownerHash;
    }
}

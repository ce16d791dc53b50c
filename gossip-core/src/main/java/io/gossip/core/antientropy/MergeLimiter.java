package io.gossip.core.antientropy;

import io.gossip.store.KeyedHash;
import io.gossip.store.MergeOutcome;
import io.gossip.store.OwnerStore;

/**
 * Limits how often one packet can change a record. Most merges append, but a chunk that is empty or ends below its {@code toVersion}
 * rebuilds the record, and a packet can hold thousands. A well-behaved node sends one chunk per owner and packet.
 *
 * <p>The changed owners are kept in a direct-mapped table, so each collision permits one more change. A sender cannot provoke
 * collisions, because the hash is seeded with a secret. Protocol thread only.
 */
public final class MergeLimiter {
    /** Number of changes before the limit applies, about as many as fit into a datagram. */
    public static final int FREE = 16;

    private static final int SLOTS = 1 << 12;

    private final OwnerStore store;
    private int changes;
    // Allocated only for a packet with that many changes.
    private long[] slots;

    /** Creates a limiter for merges into the given store. */
    public MergeLimiter(final OwnerStore store) {
        this.store = store;
    }

    /** Resets the state for a new packet. */
    public void beginPacket() {
        changes = 0;
        if (slots != null) {
            slots = null;
        }
    }

    /** Returns whether the packet has already changed the owner's record since the limit began to apply. */
    public boolean contains(final long ownerHash) {
        return slots != null && ownerHash != KeyedHash.NOBODY && slots[slotOf(ownerHash)] == ownerHash;
    }

    private int slotOf(final long ownerHash) {
        return (int) store.hash().mix(ownerHash, store.indexSeed(), 0, 0) & SLOTS - 1;
    }

    /** Records a merge if its cost may have been proportional to the size of the record. */
    public void add(final long ownerHash, final MergeOutcome outcome) {
        final boolean isExpensive = switch (outcome) {
            case PUBLISHED, STAGED -> true;
            case REFUSED -> store.replica().owner(ownerHash) != null; // an unknown owner's chunk is not scanned
            default -> false;
        };
        if (!isExpensive || ++changes < FREE) {
            return;
        }
        if (slots == null) {
            slots = new long[SLOTS];
        }
        slots[slotOf(ownerHash)] = ownerHash;
    }
}

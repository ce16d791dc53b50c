package io.gossip.store;

/**
 * Cuts the successive chunks of one record for one peer, such that the transfer ends even if the record changes faster than the
 * chunks are sent. It may hold memory of the store until it is complete or {@linkplain #reset reset}. Merging thread only.
 */
public interface DeltaTransfer {
    /** Cuts a chunk like {@link Replica#cut}, except that it may continue an earlier chunk from a version that is no longer visible. */
    CutOutcome cut(OwnerDigest asker, ChunkSink sink);

    /** Abandons the current transfer and releases its memory. This object can then be used for another one. */
    default void reset() {}
}

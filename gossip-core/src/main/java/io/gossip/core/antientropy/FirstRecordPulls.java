package io.gossip.core.antientropy;

import io.gossip.core.membership.Member;
import io.gossip.core.send.ProtocolContext;
import io.gossip.store.KeyedHash;
import io.gossip.store.OwnerDigest;
import java.util.function.LongPredicate;
import org.agrona.collections.LongArrayList;

/**
 * Fetches the first records of new members while many members join. Asking each owner would cost two packets for each pair of
 * members. Only a few members therefore ask the owner, and the others ask a random member for many records at once. When the mass
 * join ends, the remaining records are repaired like any missed write. Protocol thread only.
 */
final class FirstRecordPulls {
    /** One member in this many asks the owner. */
    private static final int MEMBERS_PER_OWNER_PULL = 10;

    private final ProtocolContext parts;
    private final Pulls pulls;
    private final LongPredicate isMassJoin;
    private final LongArrayList owners = new LongArrayList();
    private final OwnerDigest visible = new OwnerDigest();

    FirstRecordPulls(final ProtocolContext parts, final Pulls pulls, final LongPredicate isMassJoin) {
        this.parts = parts;
        this.pulls = pulls;
        this.isMassJoin = isMassJoin;
    }

    /** Notes that the sender of the current packet has reported a version of its record that is not visible here. */
    void onReported(final long ownerHash, final long nowNs) {
        if (isFirstRecord(ownerHash, nowNs) && parts.sampler().isOneOf(MEMBERS_PER_OWNER_PULL)) {
            // The pulls of a packet go to its sender.
            pulls.want(ownerHash, nowNs);
        }
    }

    /** Adds an owner to the next request, and returns false if its record is not a first record of a mass join. */
    boolean tryAdd(final long ownerHash, final long nowNs) {
        final boolean isAdded = isFirstRecord(ownerHash, nowNs);
        if (isAdded) {
            owners.addLong(ownerHash);
        }
        return isAdded;
    }

    private boolean isFirstRecord(final long ownerHash, final long nowNs) {
        return isMassJoin.test(nowNs)
                && parts.replica().visible(ownerHash, visible)
                && visible.lifeTag() == KeyedHash.NO_LIFE;
    }

    /** Requests the added records from a random member. */
    void flush(final long nowNs) {
        final Member peer = owners.isEmpty() ? null : parts.sampler().one();
        if (peer != null) {
            for (int i = 0; i < owners.size(); i++) {
                pulls.want(owners.getLong(i), nowNs);
            }
            pulls.flush(peer);
        }
        owners.clear();
    }
}

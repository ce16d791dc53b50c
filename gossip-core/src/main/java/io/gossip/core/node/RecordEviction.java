package io.gossip.core.node;

import io.gossip.core.antientropy.Pulls;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberTable;
import io.gossip.core.send.ProtocolContext;
import io.gossip.store.ChunkSource;
import io.gossip.store.ExceededLimit;
import io.gossip.store.MergeOutcome;
import io.gossip.store.Replica;

/**
 * Makes room for a refused record by evicting members that have left. An eviction is final, so a negligible gain does not
 * justify it. Protocol thread only.
 */
final class RecordEviction {
    /** A gain of this many bytes is never negligible. */
    private static final long MIN_GAIN = 64 << 10;
    /** Nor is a smaller gain, unless the refused block is more than this many times as large. */
    private static final int MAX_BLOCK_TO_GAIN = 8;

    private final MemberTable table;
    private final Replica replica;
    private final Swim swim;
    private final Pulls pulls;

    RecordEviction(final ProtocolContext context, final Swim swim, final Pulls pulls) {
        this.table = context.table();
        this.replica = context.replica();
        this.swim = swim;
        this.pulls = pulls;
    }

    /** Merges a chunk that the replica has just refused again, if evictions may make room for it, and returns the final outcome. */
    MergeOutcome onRefused(final ChunkSource chunk) {
        if (!needsRoom() || evictableMemory() < Math.min(MIN_GAIN, replica.refusedLength() / MAX_BLOCK_TO_GAIN)) {
            return MergeOutcome.REFUSED;
        }
        // The refusal has freed the snapshots of transfers, which may be enough.
        MergeOutcome outcome;
        do {
            outcome = replica.merge(chunk);
        } while (outcome == MergeOutcome.REFUSED && needsRoom() && swim.tryEvict());
        return outcome;
    }

    /** Requests the refused records for which a leave may have made room. */
    void onLeft(final long nowNs) {
        final long evictable = pulls.refusals().isEmpty() ? 0 : evictableMemory();
        if (evictable >= MIN_GAIN) {
            pulls.refusals().onEvictable(evictable, ownerHash -> pulls.onNews(ownerHash, nowNs));
        }
    }

    private boolean needsRoom() {
        final ExceededLimit limit = replica.exceeded();
        return limit == ExceededLimit.MEMORY || limit == ExceededLimit.SYSTEM_MEMORY;
    }

    /** Returns the bytes that the records of the members that have left occupy. */
    private long evictableMemory() {
        long length = 0;
        for (final Member member : table.left()) {
            length += replica.usedMemory(member.hash());
        }
        return length;
    }
}

package io.gossip.core.node;

import io.gossip.core.antientropy.Pulls;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberTable;
import io.gossip.core.send.ProtocolContext;
import io.gossip.store.ChunkSource;
import io.gossip.store.ExceededLimit;
import io.gossip.store.MergeOutcome;
import io.gossip.store.Replica;
import java.util.concurrent.TimeUnit;

/**
 * Makes room for a refused record by evicting members that have left. An eviction is final, so neither a brief shortage of direct memory
 * nor a negligible gain justifies it. Protocol thread only.
 */
final class RecordEviction {
    private static final long MIN_GAIN = 64 << 10;

    /** A request that the JVM refuses blocks this thread for half a second. */
    private static final long RECHECK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(30);

    private final MemberTable table;
    private final Replica replica;
    private final Swim swim;
    private final Pulls pulls;
    private long nextRecheckNs = Long.MIN_VALUE;

    RecordEviction(final ProtocolContext context, final Swim swim, final Pulls pulls) {
        this.table = context.table();
        this.replica = context.replica();
        this.swim = swim;
        this.pulls = pulls;
    }

    /** Merges a chunk that the replica has just refused again, if evictions may make room for it, and returns the final outcome. */
    MergeOutcome onRefused(final ChunkSource chunk, final long nowNs) {
        if (!needsRoom(nowNs) || evictableMemory() == 0) {
            return MergeOutcome.REFUSED;
        }
        if (replica.exceeded() == ExceededLimit.SYSTEM_MEMORY && nowNs >= nextRecheckNs) {
            // The store remembers a refusal of the JVM, so the shortage may be over.
            nextRecheckNs = nowNs + RECHECK_INTERVAL_NS;
            replica.recheckSystemMemory();
        }
        // The refusal has freed the snapshots of transfers, which may be enough.
        MergeOutcome outcome;
        do {
            outcome = replica.merge(chunk);
        } while (outcome == MergeOutcome.REFUSED && needsRoom(nowNs) && swim.tryEvict());
        return outcome;
    }

    /** Requests the refused records for which a leave may have made room. */
    void onLeft(final long nowNs) {
        final long evictable = pulls.refusals().isEmpty() ? 0 : evictableMemory();
        if (evictable > 0) {
            pulls.refusals().onEvictable(evictable, ownerHash -> pulls.onNews(ownerHash, nowNs));
        }
    }

    private boolean needsRoom(final long nowNs) {
        final ExceededLimit limit = replica.exceeded();
        return limit == ExceededLimit.MEMORY
                || (limit == ExceededLimit.SYSTEM_MEMORY && pulls.refusals().isShortageLasting(nowNs));
    }

    /** Returns the bytes that the records of the members that have left occupy, or 0 if they are too few to give way. */
    private long evictableMemory() {
        long length = 0;
        for (final Member member : table.left()) {
            length += replica.usedMemory(member.hash());
        }
        return length >= MIN_GAIN ? length : 0;
    }
}

package io.gossip.core.membership;

import io.gossip.core.task.TimedTask;
import io.gossip.core.wire.MemberClaim;
import io.gossip.core.wire.MemberState;
import java.util.SortedSet;

/**
 * Replaces departed members by tombstones. A member is <em>reaped</em> {@code reapAfter} after its departure, and peers follow. One that
 * has left gracefully is <em>evicted</em> sooner if this node needs the room, and peers keep it. Protocol thread only.
 *
 * <p>Declared members are reaped too, or the root hashes of nodes with different declarations could never agree. Such a member is still
 * shown as DOWN, without its values.
 */
public final class Reaper implements TimedTask {
    private final MemberTable table;
    private final Gone gone;
    private final long reapAfterNs;
    private final MembershipListener listener;
    /** The latest departure of an evicted member. It keeps the earlier ones out even if their tombstones have been displaced. */
    private long evictedUpToNs = Long.MIN_VALUE;

    /** Creates a task that reports each removal to the listener. */
    public Reaper(final MemberTable table, final Gone gone, final long reapAfterNs, final MembershipListener listener) {
        this.table = table;
        this.gone = gone;
        this.reapAfterNs = reapAfterNs;
        this.listener = listener;
    }

    Gone gone() {
        return gone;
    }

    @Override
    public long deadlineNs() {
        return Math.min(firstDeadlineNs(table.failed()), firstDeadlineNs(table.left()));
    }

    private long firstDeadlineNs(final SortedSet<Member> departed) {
        return departed.isEmpty() ? NEVER : TimedTask.after(departed.first().goneSinceNs(), reapAfterNs);
    }

    @Override
    public void run(final long nowNs) {
        reapDue(table.failed(), nowNs);
        reapDue(table.left(), nowNs);
    }

    private void reapDue(final SortedSet<Member> departed, final long nowNs) {
        while (firstDeadlineNs(departed) <= nowNs) {
            reap(departed.first(), nowNs);
        }
    }

    /**
     * Reaps a departed member if the claim says that a peer has done so, because their root hashes differ until then.
     *
     * @return whether a member was reaped
     */
    public boolean tryBury(final MemberClaim claim, final long nowNs) {
        final Member held = table.find(claim.idHash());
        final boolean isOver = claim.state() == MemberState.GONE
                && held != null
                && !held.isPresent()
                && held.id().equals(claim.id())
                && claim.incarnation().generation().compareTo(held.incarnation().generation()) >= 0;
        if (isOver) {
            reap(held, nowNs);
        }
        return isOver;
    }

    private void reap(final Member member, final long nowNs) {
        gone.bury(member.toClaim(true), member.snapshot().counts(), member.goneSinceNs(), nowNs);
        forget(member);
    }

    /** Evicts the member that left gracefully longest ago, and returns whether there was one. */
    public boolean tryEvictOldest() {
        if (table.left().isEmpty()) {
            return false;
        }
        evict(table.left().first());
        return true;
    }

    void evict(final Member member) {
        evictedUpToNs = Math.max(evictedUpToNs, member.goneSinceNs());
        buryEvicted(member.toClaim(true), member.goneSinceNs());
        forget(member);
    }

    /** Leaves the tombstone of an eviction, also for a member that has never been in the table. */
    void buryEvicted(final MemberClaim left, final long departedNs) {
        gone.bury(left, false, departedNs, TimedTask.after(departedNs, reapAfterNs));
    }

    /** Returns whether a member that left at this time or later has been evicted. */
    boolean hasEvictedSince(final long departedNs) {
        return departedNs <= evictedUpToNs;
    }

    /** Removes all members and tombstones, after an isolation that has outlasted the peers' tombstones. */
    public void forgetAll() {
        for (final Member member : table.all().toArray(new Member[0])) {
            forget(member);
        }
        gone.clear();
    }

    /** Removes a member without a tombstone, unless it has been removed already. */
    public void forget(final Member member) {
        if (table.tryRemove(member)) {
            listener.onRemoved(member, member.incarnation().generation());
        }
    }
}

package io.gossip.core.membership;

import io.gossip.Generation;
import io.gossip.NodeId;
import io.gossip.core.task.TimedTask;
import io.gossip.core.wire.MemberClaim;
import io.gossip.core.wire.MemberState;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * The tombstones of removed members, which keep gossip from bringing back their last generation. A failed member may still count for the
 * quorum through its tombstone. Tombstones are part of no hash, so nodes need not agree on them. Protocol thread only.
 */
public final class Gone implements TimedTask {
    /**
     * A removed member.
     *
     * @param last its last state, which is DEAD or LEFT
     * @param reapedNs when its retention ends, which is after its removal if it was evicted
     * @param deadlineNs when it stops counting, or when the tombstone expires if it does not count
     */
    private record Tombstone(MemberClaim last, long departedNs, long reapedNs, long deadlineNs)
            implements Comparable<Tombstone> {
        Generation generation() {
            return last.incarnation().generation();
        }

        @Override
        public int compareTo(final Tombstone other) {
            final int order = Long.compare(deadlineNs, other.deadlineNs);
            return order != 0 ? order : Long.compare(last.idHash(), other.last.idHash());
        }
    }

    private final Long2ObjectHashMap<Tombstone> byHash = new Long2ObjectHashMap<>();
    private final NavigableSet<Tombstone> counted = new TreeSet<>();
    private final NavigableSet<Tombstone> discounted = new TreeSet<>();
    private final long forgetAfterNs;
    private final long forgetFailedAfterNs;
    private final int capacity;
    /** Null after a change of {@link #counted}. */
    private List<NodeId> countedIds = List.of();

    /**
     * Creates an empty set.
     *
     * @param forgetAfterNs how long a tombstone is kept
     * @param forgetFailedAfterNs how long after its failure a member counts, or {@link TimedTask#NEVER} for as long as its tombstone
     * @param capacity the maximum number of tombstones; the oldest that does not count is dropped first
     */
    public Gone(final long forgetAfterNs, final long forgetFailedAfterNs, final int capacity) {
        this.forgetAfterNs = forgetAfterNs;
        this.forgetFailedAfterNs = forgetFailedAfterNs;
        this.capacity = capacity;
    }

    /** Adds a tombstone, in place of any other of the same id. */
    void bury(final MemberClaim last, final boolean counts, final long departedNs, final long reapedNs) {
        forget(last.idHash());
        final long expiryNs = TimedTask.after(reapedNs, forgetAfterNs);
        final long deadlineNs =
                counts ? Math.min(expiryNs, TimedTask.after(departedNs, forgetFailedAfterNs)) : expiryNs;
        final Tombstone tombstone = new Tombstone(last, departedNs, reapedNs, deadlineNs);
        byHash.put(last.idHash(), tombstone);
        if (counts) {
            counted.add(tombstone);
            countedIds = null;
        } else {
            discounted.add(tombstone);
        }
        if (byHash.size() > capacity) {
            forget((discounted.isEmpty() ? counted : discounted).first().last().idHash());
        }
    }

    /**
     * Returns whether this generation or a later one has been removed. A generation that is too high to be superseded is forged, and
     * would lock the node out, so it does not cover the real ones.
     */
    public boolean covers(final long hash, final Generation generation) {
        final Tombstone tombstone = byHash.get(hash);
        return tombstone != null
                && generation.compareTo(tombstone.generation()) <= 0
                && !Membership.isBeyondBelief(tombstone.generation().counter(), generation.counter());
    }

    /** Returns the removed generation, or {@link Generation#NONE} if there is no tombstone. */
    public Generation lifeOf(final long hash) {
        final Tombstone tombstone = byHash.get(hash);
        return tombstone == null ? Generation.NONE : tombstone.generation();
    }

    /** Returns the last state of a removed member with its current age, or null if there is no tombstone. */
    public MemberClaim claimOrNull(final long hash, final long nowNs) {
        final Tombstone tombstone = byHash.get(hash);
        return tombstone == null ? null : tombstone.last().withAge(nowNs - tombstone.departedNs());
    }

    /** Returns whether a member was removed to make room, and its retention has not ended yet. */
    boolean isEvicted(final long hash, final long nowNs) {
        final Tombstone tombstone = byHash.get(hash);
        return tombstone != null && nowNs < tombstone.reapedNs();
    }

    /** Returns whether any removed member counts for the quorum of open membership. */
    public boolean isAnyCounted() {
        return !counted.isEmpty();
    }

    boolean counts(final long hash) {
        final Tombstone tombstone = byHash.get(hash);
        return tombstone != null && counted.contains(tombstone);
    }

    /** Returns the removed members that count for the quorum of open membership. The list is immutable, and is replaced on a change. */
    public List<NodeId> countedIds() {
        if (countedIds == null) {
            final List<NodeId> ids = new ArrayList<>(counted.size());
            for (final Tombstone tombstone : counted) {
                ids.add(tombstone.last().id());
            }
            countedIds = List.copyOf(ids);
        }
        return countedIds;
    }

    /** Applies a claim that the very generation that was removed as failed has left or was forgotten. Returns false for other claims. */
    boolean tryMarkLeft(final MemberClaim claim) {
        final Tombstone tombstone = byHash.get(claim.idHash());
        final boolean applies = tombstone != null
                && claim.state() == MemberState.LEFT
                && tombstone.last().state() == MemberState.DEAD
                && tombstone.generation().equals(claim.incarnation().generation());
        if (applies) {
            bury(claim, false, tombstone.departedNs(), tombstone.reapedNs());
        }
        return applies;
    }

    void forget(final long hash) {
        final Tombstone tombstone = byHash.remove(hash);
        if (tombstone != null && !discounted.remove(tombstone)) {
            counted.remove(tombstone);
            countedIds = null;
        }
    }

    /** Drops all tombstones. */
    public void clear() {
        byHash.clear();
        counted.clear();
        discounted.clear();
        countedIds = null;
    }

    @Override
    public long deadlineNs() {
        return Math.min(firstDeadlineNs(counted), firstDeadlineNs(discounted));
    }

    private static long firstDeadlineNs(final NavigableSet<Tombstone> tombstones) {
        return tombstones.isEmpty() ? NEVER : tombstones.first().deadlineNs();
    }

    @Override
    public void run(final long nowNs) {
        while (firstDeadlineNs(counted) <= nowNs) {
            final Tombstone first = counted.first();
            bury(first.last(), false, first.departedNs(), first.reapedNs());
        }
        while (firstDeadlineNs(discounted) <= nowNs) {
            forget(discounted.first().last().idHash());
        }
    }
}

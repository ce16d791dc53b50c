package io.gossip.core.antientropy;

import io.gossip.Generation;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.core.finding.Finding;
import io.gossip.core.finding.FindingCode;
import io.gossip.core.finding.Findings;
import io.gossip.core.membership.Member;
import io.gossip.core.send.ProtocolContext;
import io.gossip.core.task.TimedTask;
import io.gossip.store.OwnerDigest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import org.agrona.collections.ArrayListUtil;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Measures how far the replicas of present members are behind right now, and reports a lag of ten seconds as a problem. The lag is
 * the time since this node learned of a write that it still lacks, so no clocks are compared. A write that stays missing is requested
 * from its owner. Protocol thread only; allocates nothing in steady state.
 */
public final class LagTracker {
    private static final long PROBLEM_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** An owner is asked for its missing writes for this long after it has reported them. */
    private static final long PULL_WITHIN_NS = TimeUnit.SECONDS.toNanos(2);

    /**
     * A lower version than the one reported before is believed when the owner has reported nothing else for this long. A single one may
     * have waited in a queue. If they persist, the higher one was forged or came from another process with the same id.
     */
    private static final long RETRACTION_NS = PROBLEM_NS / 2;

    /** The oldest and the newest version that an owner has reported and that are not visible yet. */
    private static final class Lag {
        final OwnerDigest oldest = new OwnerDigest();
        final OwnerDigest newest = new OwnerDigest();
        long oldestNs;
        long newestNs;
        /** How late the previous version was. A replica that advances may still stay behind. */
        long previousLagNs;
        /** When the owner began to report versions below the newest one, or {@link TimedTask#NEVER}. */
        long lowerSinceNs;
    }

    private final ProtocolContext parts;
    private final Pulls pulls;
    private final Findings findings;
    private final LongPredicate isRefused;
    private final FirstRecordPulls firstRecords;
    private final Long2ObjectHashMap<Lag> byOwner = new Long2ObjectHashMap<>();
    private final ArrayList<Lag> lags = new ArrayList<>();
    private final ArrayDeque<Lag> spares = new ArrayDeque<>();
    private final OwnerDigest visible = new OwnerDigest();
    private final OwnerDigest reported = new OwnerDigest();
    private long nextUpdateNs = Long.MIN_VALUE;
    private long oldestSinceNs;

    // The longest lag that no other problem explains.
    private long worstOwner;
    private long worstSinceNs;

    /**
     * Creates a tracker that learns of missing writes from their owners and from the pulls.
     *
     * @param isRefused whether an owner's record exceeds a store limit, which is reported as a problem of its own
     * @param isMassJoin whether many members are joining at the given time
     */
    public LagTracker(
            final ProtocolContext parts,
            final Pulls pulls,
            final Findings findings,
            final LongPredicate isRefused,
            final LongPredicate isMassJoin) {
        this.parts = parts;
        this.pulls = pulls;
        this.findings = findings;
        this.isRefused = isRefused;
        this.firstRecords = new FirstRecordPulls(parts, pulls, isMassJoin);
    }

    /** Notes the version that a member has reported for its own record in a ping or an ack. */
    public void onOwnVersion(
            final long ownerHash, final long counter, final long nonce, final long version, final long nowNs) {
        reported.set(ownerHash, counter, nonce, version, 0, false, false);
        Lag lag = byOwner.get(ownerHash);
        if (lag != null && isBefore(reported, lag.newest)) {
            lag.lowerSinceNs = Math.min(lag.lowerSinceNs, nowNs);
            if (nowNs - lag.lowerSinceNs < RETRACTION_NS) {
                return;
            }
        }
        if (isVisible(reported)) {
            pulls.onUpToDate(ownerHash, nowNs);
        } else if (lag == null) {
            lag = spares.isEmpty() ? new Lag() : spares.removeLast();
            lag.oldest.copy(reported);
            lag.oldestNs = nowNs;
            lag.previousLagNs = 0;
            lags.add(lag);
            byOwner.put(ownerHash, lag);
            firstRecords.onReported(ownerHash, nowNs);
        }
        if (lag != null) {
            lag.newest.copy(reported);
            lag.newestNs = nowNs;
            lag.lowerSinceNs = TimedTask.NEVER;
        }
    }

    /** Notes a version from the reliable lane. A stalled stream can deliver old pings for any length of time, so they never end a lag. */
    public void onDelayedVersion(
            final long ownerHash, final long counter, final long nonce, final long version, final long nowNs) {
        reported.set(ownerHash, counter, nonce, version, 0, false, false);
        final Lag lag = byOwner.get(ownerHash);
        if (lag == null ? !isVisible(reported) : !isBefore(reported, lag.newest)) {
            onOwnVersion(ownerHash, counter, nonce, version, nowNs);
        }
    }

    private boolean isVisible(final OwnerDigest version) {
        return !parts.replica().visible(version.ownerHash(), visible) || !isBefore(visible, version);
    }

    private static boolean isBefore(final OwnerDigest one, final OwnerDigest other) {
        final int order = Generation.compare(one.counter(), one.nonce(), other.counter(), other.nonce());
        return order < 0 || (order == 0 && one.frontier() < other.frontier());
    }

    /** Updates the gauge and the problem, at most twice a second. */
    public void update(final long nowNs) {
        if (nowNs < nextUpdateNs) {
            return;
        }
        nextUpdateNs = nowNs + INTERVAL_NS;
        oldestSinceNs = nowNs;
        worstSinceNs = nowNs;
        pulls.reportMissing(this);
        for (int i = lags.size() - 1; i >= 0; i--) {
            final Lag lag = lags.get(i);
            if (!tryAdvance(lag, nowNs)) {
                ArrayListUtil.fastUnorderedRemove(lags, i);
                spares.addLast(byOwner.remove(lag.newest.ownerHash()));
            }
        }
        firstRecords.flush(nowNs);
        parts.outbox().counters().setRelease(NodeCounter.LAG_CURRENT, nowNs - oldestSinceNs);
        if (nowNs - worstSinceNs < PROBLEM_NS) {
            findings.end(FindingCode.REPLICA_BEHIND);
        } else {
            final NodeId owner = parts.table().find(worstOwner).id();
            findings.replace(
                    new Finding(
                            FindingCode.REPLICA_BEHIND,
                            owner.value(),
                            "the values of " + owner + " on this node are more than 10 s behind their owner"),
                    nowNs);
        }
    }

    /** Accounts for a lag, or returns false if it has ended. */
    private boolean tryAdvance(final Lag lag, final long nowNs) {
        final long ownerHash = lag.newest.ownerHash();
        if (isVisible(lag.newest) || parts.table().findPresent(ownerHash) == null) {
            return false;
        }
        if (isVisible(lag.oldest)) {
            lag.previousLagNs = Math.max(0, nowNs - lag.oldestNs - INTERVAL_NS);
            lag.oldest.copy(lag.newest);
            lag.oldestNs = lag.newestNs;
        }
        if (!isRefused.test(ownerHash)
                && !firstRecords.tryAdd(ownerHash, nowNs)
                && nowNs - lag.oldestNs >= INTERVAL_NS
                && nowNs - lag.newestNs < PULL_WITHIN_NS
                && mayAsk(parts.table().find(ownerHash))) {
            // The broadcast is lost, and comparisons with other regions are too rare to be relied on.
            pulls.want(ownerHash, nowNs);
            pulls.flush(parts.table().find(ownerHash));
        }
        onMissing(ownerHash, Math.min(lag.oldestNs, nowNs - lag.previousLagNs));
        return true;
    }

    /** Over a congested path, one member of this region asks on average. The others get the write from it. */
    private boolean mayAsk(final Member owner) {
        return !parts.outbox().isCongested(owner)
                || parts.sampler().isOneOf(parts.table().countHere());
    }

    void onMissing(final long ownerHash, final long sinceNs) {
        if (parts.table().findPresent(ownerHash) == null) {
            return;
        }
        oldestSinceNs = Math.min(oldestSinceNs, sinceNs);
        if (sinceNs < worstSinceNs && !isRefused.test(ownerHash)) {
            worstOwner = ownerHash;
            worstSinceNs = sinceNs;
        }
    }
}

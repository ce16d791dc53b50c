package io.gossip.core.node;

import io.gossip.Generation;
import io.gossip.NodeId;
import io.gossip.core.flow.TrafficClass;
import io.gossip.core.join.JoinProgress;
import io.gossip.core.membership.Member;
import io.gossip.core.monitoring.health.CapacityCheck;
import io.gossip.core.probe.CheckPinger;
import io.gossip.core.send.ProtocolContext;
import io.gossip.core.task.TimedTask;
import io.gossip.store.OwnerDigest;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks the records that may lack writes from before this node joined: those kept from an earlier run, and those of the members that it
 * finds while it joins, which may be a third member's copies. Such a record is confirmed when it has reached the first version that its
 * owner reports in this run, or when the owner does not answer. Owners are pinged only while the application waits for the records.
 * Protocol thread only, except {@link #mayBeStale}.
 */
final class KeptRecords implements TimedTask {
    private static final int MAX_PINGS_PER_TICK = 64;

    /** An owner that is up but answers none of these is reachable only through others, who have had time to send its writes. */
    private static final int MAX_ATTEMPTS = 15;

    private static final class Kept {
        /** The first report of the owner, or null. */
        OwnerDigest reported;

        int attempts;

        /** When a copy counts without the owner's report. */
        long expiryNs = NEVER;

        /** Whether the record arrives in this run. */
        final boolean isCopy;

        Kept(final boolean isCopy) {
            this.isCopy = isCopy;
        }
    }

    private final NodeMemory memory;
    private final ProtocolContext context;
    private final CheckPinger pinger;
    private final CapacityCheck capacity;
    private final long tickNs;
    private final long probeIntervalNs;
    private final Map<NodeId, Kept> stale = new ConcurrentHashMap<>();
    private final OwnerDigest visible = new OwnerDigest();
    private volatile boolean isAwaited;
    private volatile boolean areCopiesAwaited;
    private long nextNs = Long.MIN_VALUE;

    KeptRecords(
            final NodeMemory memory,
            final ProtocolContext context,
            final CheckPinger pinger,
            final CapacityCheck capacity) {
        this.memory = memory;
        this.context = context;
        this.pinger = pinger;
        this.capacity = capacity;
        this.tickNs = memory.config.intervals().tickNs();
        this.probeIntervalNs = memory.config.intervals().probeIntervalNs();
        memory.reader().forEachOwner(owner -> stale.put(owner, new Kept(false)));
        stale.remove(memory.config.nodeId());
    }

    /**
     * Returns whether a member's record is unconfirmed, and if so has the member asked. Any thread.
     *
     * @param doubtsCopies false if only the records of earlier runs need a confirmation
     */
    boolean mayBeStale(final NodeId member, final boolean doubtsCopies) {
        final Kept kept = stale.get(member);
        final boolean isDoubted = kept != null && (doubtsCopies || !kept.isCopy);
        if (isDoubted) {
            if (kept.isCopy) {
                areCopiesAwaited = true;
            }
            if (!isAwaited) {
                isAwaited = true;
                memory.wake();
            }
        }
        return isDoubted;
    }

    /** Notes a member that has become present. */
    void onJoined(final Member member) {
        if (memory.joinStage != JoinProgress.Stage.COMPLETE) {
            stale.putIfAbsent(member.id(), new Kept(true));
        }
    }

    /** Notes that a member's record has been released. */
    void onRemoved(final Member member) {
        stale.remove(member.id());
    }

    /** Notes the version that a member has reported for its own record. */
    void onOwnVersion(final Member owner, final long counter, final long nonce, final long version) {
        final Kept kept = stale.get(owner.id());
        if (kept != null && kept.reported == null) {
            kept.reported = new OwnerDigest().set(owner.hash(), counter, nonce, version, 0, false, false);
            onPublish(owner.id());
        }
    }

    /** Notes that another version of a record is visible. */
    void onPublish(final NodeId owner) {
        final Kept kept = stale.get(owner);
        if (kept != null && kept.reported != null && isVisible(kept.reported)) {
            stale.remove(owner);
        }
    }

    private boolean isVisible(final OwnerDigest version) {
        if (!context.replica().visible(version.ownerHash(), visible)) {
            return false;
        }
        final int order = Generation.compare(visible.counter(), visible.nonce(), version.counter(), version.nonce());
        return order > 0 || (order == 0 && visible.frontier() >= version.frontier());
    }

    @Override
    public long deadlineNs() {
        return isAwaited ? Math.max(nextNs, context.outbox().nowNs()) : NEVER;
    }

    @Override
    public void run(final long nowNs) {
        isAwaited = false;
        nextNs = nowNs + tickNs;
        stale.entrySet().removeIf(entry -> entry.getValue().isCopy && !canCatchUp(entry.getKey()));
        int left = MAX_PINGS_PER_TICK;
        for (final Member member : context.table().peers()) {
            final Kept kept = stale.get(member.id());
            if (kept == null || kept.reported != null || (kept.isCopy && !areCopiesAwaited)) {
                continue;
            }
            isAwaited = true;
            if (kept.isCopy ? nowNs >= kept.expiryNs : kept.attempts == MAX_ATTEMPTS) {
                stale.remove(member.id());
            } else if (left-- > 0 && context.outbox().flow().allows(TrafficClass.FAILURE_CHECK)) {
                kept.attempts++;
                kept.expiryNs = Math.min(kept.expiryNs, nowNs + probeIntervalNs);
                pinger.ping(member);
            }
        }
    }

    /** The view can still show a member as up when it has gone, or when its latest writes exceed a limit of this node. */
    private boolean canCatchUp(final NodeId id) {
        final Member member = context.table().find(id);
        return member != null && member.isPresent() && !capacity.isRefused(member.hash());
    }
}

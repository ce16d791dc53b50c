package io.gossip.core.node;

import io.gossip.Generation;
import io.gossip.NodeId;
import io.gossip.core.flow.TrafficClass;
import io.gossip.core.membership.Member;
import io.gossip.core.probe.CheckPinger;
import io.gossip.core.send.ProtocolContext;
import io.gossip.core.task.TimedTask;
import io.gossip.store.OwnerDigest;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks the records that this node has kept from an earlier run, which lack what their owners wrote in between. Such a record counts as
 * arrived when it has reached the first version that its owner reports in this run. Owners are pinged for that only while the
 * application waits for the records. Protocol thread only, except {@link #mayBeStale}.
 */
final class KeptRecords implements TimedTask {
    private static final int MAX_PINGS_PER_TICK = 64;

    /** An owner that is up but answers none of these is reachable only through others, who have had time to send its writes. */
    private static final int MAX_ATTEMPTS = 15;

    private static final class Kept {
        /** The first report of the owner, or null. */
        OwnerDigest reported;

        int attempts;
    }

    private final ProtocolContext context;
    private final CheckPinger pinger;
    private final long tickNs;
    private final Map<NodeId, Kept> stale = new ConcurrentHashMap<>();
    private final OwnerDigest visible = new OwnerDigest();
    private volatile boolean isAwaited;
    private long nextNs = Long.MIN_VALUE;

    KeptRecords(final NodeMemory memory, final ProtocolContext context, final CheckPinger pinger) {
        this.context = context;
        this.pinger = pinger;
        this.tickNs = memory.config.intervals().tickNs();
        memory.reader().forEachOwner(owner -> stale.put(owner, new Kept()));
        stale.remove(memory.config.nodeId());
    }

    /** Returns whether a member's record may lack writes from before this run, and if so has the member asked. Any thread. */
    boolean mayBeStale(final NodeId member) {
        final boolean isKept = stale.containsKey(member);
        if (isKept) {
            isAwaited = true;
        }
        return isKept;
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
        int left = MAX_PINGS_PER_TICK;
        for (final Member member : context.table().peers()) {
            final Kept kept = stale.get(member.id());
            if (kept == null || kept.reported != null) {
                continue;
            }
            isAwaited = true;
            if (kept.attempts == MAX_ATTEMPTS) {
                stale.remove(member.id());
            } else if (left-- > 0 && context.outbox().flow().allows(TrafficClass.FAILURE_CHECK)) {
                kept.attempts++;
                pinger.ping(member);
            }
        }
    }
}

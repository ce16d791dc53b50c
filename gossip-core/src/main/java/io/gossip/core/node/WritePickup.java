package io.gossip.core.node;

import io.gossip.Generation;
import io.gossip.core.membership.LocalIdentity;
import io.gossip.core.task.TimedTask;
import io.gossip.store.SelfWriter;

/**
 * Hands this node's new writes to dissemination and to the listeners. A lone write wakes the protocol thread and leaves at
 * once. While writes stream in, or their broadcast would wait anyway, this task polls once a millisecond and leaves the
 * {@link WriteSignal} raised, so that writers make no system call. Protocol thread only.
 */
final class WritePickup implements TimedTask {
    private static final long POLL_NS = 1_000_000;

    /** Writes count as a stream if this many closely follow the previous pick-up. */
    private static final int MIN_STREAM_WRITES = 16;

    /** A poll that finds this many writes is followed by another one. */
    private static final int MIN_BATCH_WRITES = 4;

    private final LocalIdentity identity;
    private final Replication replication;
    private final SelfWriter self;
    private final WriteSignal signal;

    // Null until the first pick-up.
    private Generation generation;
    private long version;
    private long lastEvent;
    private long lastPickupNs;
    private long pollNs = NEVER;
    private boolean isStream;

    WritePickup(final NodeMemory memory, final LocalIdentity identity, final Replication replication) {
        this.identity = identity;
        this.replication = replication;
        this.self = memory.self();
        this.signal = memory.writeSignal;
    }

    @Override
    public long deadlineNs() {
        return pollNs;
    }

    @Override
    public void run(final long nowNs) {
        pickUp(nowNs);
    }

    /** Returns whether there are writes that no poll is scheduled for. */
    boolean hasNewWrites() {
        return pollNs == NEVER && (self.version() != version || self.events().last() != lastEvent || isNewGeneration());
    }

    /** Returns whether the writes up to a version have been picked up. */
    boolean hasReached(final long wanted) {
        return version >= wanted;
    }

    /** Picks up new writes unless they belong to a stream whose next poll is not due. Returns whether there were any. */
    boolean pickUpIfDue(final long nowNs) {
        return (!isStream || nowNs >= pollNs) && pickUp(nowNs);
    }

    /** Picks up new writes, and returns whether there were any. */
    boolean pickUp(final long nowNs) {
        if (generation == null) {
            self.foldExplicitly(true);
            signal.onProtocolStarted();
        }
        final long latestEvent = self.events().last();
        final boolean isFolded = self.tryFold();
        final long latest = self.foldedVersion();
        final boolean isNewGeneration = isNewGeneration();
        final boolean isChanged = isNewGeneration || latest != version;
        final boolean isStreaming = !isNewGeneration
                && latest - version >= MIN_STREAM_WRITES
                && (isStream || nowNs - lastPickupNs <= POLL_NS);
        final boolean isBatch = nowNs >= pollNs && !isNewGeneration && latest - version >= MIN_BATCH_WRITES;
        if (isChanged) {
            signal.announce();
            replication.onOwnWrites(isNewGeneration ? 0 : version, isNewGeneration, nowNs);
            generation = identity.incarnation().generation();
            version = latest;
            lastPickupNs = nowNs;
        } else if (latestEvent != lastEvent) {
            // A publisher notes the number of its event only after the version has become visible.
            replication.onOwnEvents(nowNs);
        }
        lastEvent = latestEvent;
        final boolean isHeldBack = replication.isHoldingBack() && nowNs - lastPickupNs < POLL_NS;
        // Set together with its poll: if an error came between the two, no later cycle would pick up writes.
        isStream = isStreaming;
        pollNs = !isFolded || isStream || isBatch || isHeldBack ? nowNs + POLL_NS : NEVER;
        if (pollNs == NEVER) {
            signal.lower();
        }
        return isChanged;
    }

    private boolean isNewGeneration() {
        return !identity.incarnation().generation().equals(generation);
    }

    /** Leaves the announcements to the writers again. */
    void end() {
        self.foldExplicitly(false);
        signal.onProtocolEnded();
    }
}

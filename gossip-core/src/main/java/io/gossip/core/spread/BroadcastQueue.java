package io.gossip.core.spread;

import static io.gossip.core.task.TimedTask.NEVER;

import io.gossip.core.flow.TrafficClass;
import io.gossip.core.send.Outbox;
import io.gossip.spi.Lane;
import java.util.ArrayDeque;

/** Holds broadcasts until flow control allows them, and hands late ones to {@link Rumors}. Protocol thread only. */
final class BroadcastQueue {
    private static final int MAX_QUEUED = 4_096;
    /** The typical length of a broadcast packet. */
    private static final int USUAL_LENGTH = 250;
    /** The queue holds what flow control lets through in this many ticks. */
    private static final int WAITING_TICKS = 3;
    /** A longer queue suggests that all members are writing. */
    private static final int MANY_WAITING = 8;

    /** A write that has waited this long is announced by its id instead, which takes less room. */
    static final long LATE_NS = 600_000_000;
    /** For this long after such an overload, every write that has to wait is announced by its id. */
    private static final long OVERLOAD_NS = 1_000_000_000;

    private final Outbox outbox;
    private final Rumors rumors;
    private final RecentVersions recent;
    private final BroadcastTree treeByHash;
    private final ArrayDeque<QueuedBroadcast> queue = new ArrayDeque<>();
    private final ArrayDeque<QueuedBroadcast> spares = new ArrayDeque<>();
    /** The newest queued broadcast of a local write, or null. */
    private QueuedBroadcast ownQueued;

    private long deadlineNs = NEVER;
    private boolean isWaiting;
    private long overloadedUntilNs = Long.MIN_VALUE;

    BroadcastQueue(
            final Outbox outbox, final Rumors rumors, final RecentVersions recent, final BroadcastTree treeByHash) {
        this.outbox = outbox;
        this.rumors = rumors;
        this.recent = recent;
        this.treeByHash = treeByHash;
    }

    /** Returns the capacity of the queue. Further writes would be late, so they are announced by id at once. */
    private int capacity() {
        return (int) Math.min(MAX_QUEUED, WAITING_TICKS * (outbox.flow().bytesPerTick() / USUAL_LENGTH));
    }

    boolean isFull() {
        return queue.size() >= capacity();
    }

    boolean isShort() {
        return queue.size() < MANY_WAITING;
    }

    /** Returns whether flow control is holding the queue back. */
    boolean isWaiting() {
        return isWaiting;
    }

    /** Returns whether the broadcast that was last passed to {@link #markOwn} is still queued. */
    boolean hasOwn() {
        return ownQueued != null;
    }

    void markOwn(final QueuedBroadcast queued) {
        ownQueued = queued;
    }

    /** Returns when {@link #pollOrNull} is due. */
    long deadlineNs() {
        return deadlineNs;
    }

    /** Appends a broadcast of the owner's newest write to a range of the tree. The queue must not be full. */
    QueuedBroadcast add(
            final long owner,
            final BroadcastTree tree,
            final long from,
            final long to,
            final int tries,
            final long nowNs) {
        final QueuedBroadcast queued = spares.isEmpty() ? new QueuedBroadcast() : spares.pollLast();
        queued.owner = owner;
        queued.tree = tree;
        queued.from = from;
        queued.to = to;
        queued.tries = tries;
        queued.isCollected = false;
        queued.fromVersionExclusive = recent.last(owner);
        queued.sinceNs = nowNs;
        queue.addLast(queued);
        deadlineNs = isWaiting ? deadlineNs : nowNs;
        return queued;
    }

    /** Returns the next broadcast that may be sent now. The caller must {@link #recycle} it. */
    QueuedBroadcast pollOrNull(final long nowNs) {
        if (queue.isEmpty()) {
            isWaiting = false;
            deadlineNs = NEVER;
        } else if (outbox.flow().affordable(TrafficClass.BROADCAST, 1) == 0) {
            await(nowNs);
            return null;
        }
        return queue.pollFirst();
    }

    void announceById(final long owner) {
        rumors.tellById(owner, recent.before(owner));
    }

    void recycle(final QueuedBroadcast queued) {
        ownQueued = queued == ownQueued ? null : ownQueued;
        spares.addLast(queued);
    }

    private void await(final long nowNs) {
        if (!isWaiting) {
            isWaiting = true;
            outbox.counters().onWithheld(Lane.BEST_EFFORT);
        }
        outbox.flow().onBlocked();
        // When this many members write, most writes will be late, and queueing them first would only waste the budget.
        if (queue.size() > MANY_WAITING && treeByHash.count(0, -1) > capacity()) {
            overloadedUntilNs = nowNs + OVERLOAD_NS;
        }
        while (!queue.isEmpty() && isLate(queue.peekFirst(), nowNs)) {
            final QueuedBroadcast late = queue.pollFirst();
            overloadedUntilNs = nowNs + OVERLOAD_NS;
            announceById(late.owner);
            recycle(late);
        }
        deadlineNs = nowNs + RetransmitQueue.MIN_TIMEOUT_NS;
    }

    private boolean isLate(final QueuedBroadcast queued, final long nowNs) {
        return nowNs - queued.sinceNs >= (nowNs < overloadedUntilNs ? RetransmitQueue.MIN_TIMEOUT_NS : LATE_NS);
    }
}

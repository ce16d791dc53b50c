package io.gossip.duties;

import io.gossip.InvalidValueException;
import io.gossip.LifecycleException;
import io.gossip.NodeId;
import io.gossip.spi.Arguments;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.DutyRecord;
import io.gossip.spi.duty.DutyTable;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * This member's candidacy in a leader election, obtained from {@link Duties#election}. At most one candidate is the leader at a time. The member
 * stays a candidate, also after it has lost or resigned the leadership, until the election is closed. Thread-safe.
 */
public final class LeaderElection implements AutoCloseable {
    private final DutyContext context;
    private final DutyPart part;
    private final String name;
    private final LeadershipListener listener;
    private final Object monitor = new Object();

    /** Null unless this member leads. Written with the monitor held. */
    private volatile @Nullable HeldTerm term;
    /** Completes with true when the member is elected and with false when the election is closed; replaced after each term. */
    private CompletableFuture<Boolean> elected = new CompletableFuture<>();

    private boolean isClosed;
    private Optional<NodeId> observedLeader = Optional.empty();
    private Optional<NodeId> announcedLeader = Optional.empty();
    private boolean isAnnouncing;

    private LeaderElection(
            final DutyContext context, final DutyPart part, final String name, final LeadershipListener listener) {
        this.context = context;
        this.part = part;
        this.name = name;
        this.listener = listener;
    }

    static LeaderElection join(
            final DutyContext context, final DutyPart part, final String name, final LeadershipListener listener) {
        final LeaderElection election = new LeaderElection(context, part, name, listener);
        context.agent().shards.offer(part.duty(), new ShardRunner.Offer(name, 1, election.new Candidacy(), election));
        return election;
    }

    /**
     * Returns whether this member is the leader now. It reads the clock and sends nothing. The process can pause right after the call, so
     * protect writes to other systems with the {@link #fencingToken}.
     *
     * @return whether this member holds the leader's lease and is not stepping down
     */
    public boolean isLeader() {
        return fencingToken().isPresent();
    }

    /** {@return the fencing token of the current term, which is higher than those of all earlier leaders; empty unless this member leads} */
    public OptionalLong fencingToken() {
        final HeldTerm current = term;
        return current != null && current.holds() ? OptionalLong.of(current.number()) : OptionalLong.empty();
    }

    /** {@return the leader according to the local replica, which may lag behind; empty if none is known} */
    public Optional<NodeId> leader() {
        final NodeId self = context.node().store().nodeId();
        return isLeader()
                ? Optional.of(self)
                : context.holders().holder("", part.duty(), 0).filter(holder -> !holder.equals(self));
    }

    /**
     * Waits until this member is the leader.
     *
     * @param timeout zero to 365 days
     * @return whether it is the leader; false after the timeout, or as soon as the election, the {@link Duties} or the node is closed
     * @throws InterruptedException if the thread is interrupted
     * @throws InvalidValueException if the timeout is null or out of range
     */
    public boolean awaitLeadership(final Duration timeout) throws InterruptedException {
        Arguments.inRange(timeout, Duration.ZERO, DutyContext.LONGEST, "timeout");
        final long deadlineNs = context.node().nanoTime() + timeout.toNanos();
        while (true) {
            final CompletableFuture<Boolean> next;
            synchronized (monitor) {
                if (isLeader() || isClosed) {
                    return isLeader();
                }
                // A completed future belongs to a term that has ended or whose lease has lapsed.
                elected = elected.isDone() ? new CompletableFuture<>() : elected;
                next = elected;
            }
            final Duration remaining =
                    Duration.ofNanos(Math.max(0, deadlineNs - context.node().nanoTime()));
            if (!context.waitStrategy().await(next, remaining).orElse(false)) {
                return isLeader();
            }
        }
    }

    /**
     * Steps down if this member is the leader, without blocking. {@link #isLeader} is false from now on. Another candidate is elected once {@link
     * LeadershipListener#onRevoked} has returned; if there is none, this member is elected again after a duty time.
     */
    public void resign() {
        final HeldTerm current;
        synchronized (monitor) {
            current = term;
            term = null;
        }
        if (current != null) {
            context.agent().shards.resign(current);
        }
    }

    /** Steps down as {@link #resign} does, and ends the candidacy. Does not block. Idempotent. */
    @Override
    public void close() {
        onClosed();
        try {
            context.agent().shards.withdraw(part.duty(), this);
        } catch (final LifecycleException e) {
            // Closing the duties has ended the candidacy.
        }
    }

    void onClosed() {
        synchronized (monitor) {
            isClosed = true;
            term = null;
            elected.complete(false);
        }
    }

    /** Called by the agent's loop with the records of the members that are up. */
    void onRecords(final Map<NodeId, DutyRecord> up) {
        final Optional<NodeId> leader = DutyTable.holder(up, part);
        synchronized (monitor) {
            observedLeader = leader;
            if (isAnnouncing || leader.equals(announcedLeader)) {
                return;
            }
            isAnnouncing = true;
        }
        context.node().runAside(this::announce);
    }

    private void announce() {
        while (true) {
            final Optional<NodeId> leader;
            synchronized (monitor) {
                if (isClosed || observedLeader.equals(announcedLeader)) {
                    isAnnouncing = false;
                    return;
                }
                leader = observedLeader;
                announcedLeader = leader;
            }
            context.call(name, () -> listener.onLeaderChanged(leader));
        }
    }

    @Override
    public String toString() {
        return "election=" + name + " isLeader=" + isLeader();
    }

    private final class Candidacy implements Duty {
        /** Whether the listener is owed a call of {@code onRevoked}. Calls of this class never overlap. */
        private boolean isAnnounced;

        @Override
        public void begin(final Term begun) {
            synchronized (monitor) {
                if (isClosed) {
                    return;
                }
                term = (HeldTerm) begun;
                elected.complete(true);
            }
            try {
                listener.onElected(begun.number());
                isAnnounced = true;
            } finally {
                if (!isAnnounced) {
                    stepDown();
                }
            }
        }

        @Override
        public void end(final Term ended) {
            stepDown();
            if (isAnnounced) {
                isAnnounced = false;
                listener.onRevoked();
            }
        }

        private void stepDown() {
            synchronized (monitor) {
                term = null;
            }
        }
    }
}

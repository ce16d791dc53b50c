package io.gossip.duties.vote;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Sends the reservations of this member's reserved locks to a voter that has restarted, so that it has them before it grants any name. A
 * transfer begins with the first reply that shows the restart. It is independent of the other voters and of the renewals, and its replies
 * confirm no lease. Not thread-safe.
 */
final class ReservationRestorer {
    /** Keeps the numbers of requests apart from those of {@link VoteRounds} and {@link ReleaseTracker}. */
    private static final long FIRST_NUMBER = Long.MIN_VALUE;

    private static final int FIRST_REVISION_WITH_UNEQUAL_BATCHES = 3;
    /** Older voters get one deadline for a whole batch, whose own deadlines then differ from the first by this much at most. */
    private static final long SIMILAR_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Two replies belong to the same start of a voter if they agree on its end within this time. */
    private static final long SAME_START_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /** More batches are sent at once only while replies take less than this, so that they do not queue up before the renewals. */
    private static final long PROMPT_REPLY_NS = TimeUnit.MILLISECONDS.toNanos(150);

    private static final int MIN_OPEN_BATCHES = 8;
    private static final int MAX_OPEN_BATCHES = 64;

    private final BallotFactory ballots;
    private final LeaseTable leases;
    private final Holder.Effects effects;
    private final List<Transfer> transfers = new ArrayList<>();
    private final Map<Long, Batch> open = new HashMap<>();
    private long lastNumber = FIRST_NUMBER;
    /** A bit for each voter that has answered with an earlier revision. */
    private long outdated;

    /** The state of the transfer to one voter. */
    private static final class Transfer {
        private final Set<LockLease> unsent = new LinkedHashSet<>();
        /** When the voter begins to vote. */
        private long votingNs = Long.MIN_VALUE / 2;

        private long resumeNs;
        private int openBatches;
        private int maxOpenBatches = MIN_OPEN_BATCHES;

        boolean isReady() {
            return !unsent.isEmpty() && openBatches < maxOpenBatches;
        }
    }

    private record Batch(Transfer transfer, List<LockLease> locks, long sentNs) {}

    ReservationRestorer(final BallotFactory ballots, final LeaseTable leases, final Holder.Effects effects) {
        this.ballots = ballots;
        this.leases = leases;
        this.effects = effects;
        ballots.voters().forEach(voter -> transfers.add(new Transfer()));
    }

    void onRevision(final int voter, final int revision) {
        outdated = revision < FIRST_REVISION_WITH_UNEQUAL_BATCHES ? outdated | 1L << voter : outdated & ~(1L << voter);
    }

    /** Processes the reply to any request of this member. */
    void onReply(final long number, final int voter, final Reply reply, final long nowNs) {
        final Transfer transfer = transfers.get(voter);
        final Batch batch = open.remove(number);
        if (batch != null) {
            final int change = nowNs - batch.sentNs < PROMPT_REPLY_NS ? 1 : -1;
            transfer.openBatches--;
            transfer.maxOpenBatches =
                    Math.max(MIN_OPEN_BATCHES, Math.min(MAX_OPEN_BATCHES, transfer.maxOpenBatches + change));
        } else if (reply.verdict() == Reply.Verdict.STARTING) {
            final long waitMs = Math.max(0, Math.min(reply.waitMs(), DutyTimes.LONGEST.toMillis()));
            final long votingNs = nowNs + TimeUnit.MILLISECONDS.toNanos(waitMs);
            if (Math.abs(votingNs - transfer.votingNs) > SAME_START_NS) {
                transfer.votingNs = votingNs;
                leases.locks().stream()
                        .filter(ReservationRestorer::isHeldAndReserved)
                        .sorted(Comparator.<LockLease>comparingLong(lock -> lock.serial)
                                .thenComparingLong(lock -> lock.reservedUntilNs))
                        .forEach(transfer.unsent::add);
            }
        }
    }

    private static boolean isHeldAndReserved(final LockLease lock) {
        return lock.state == Lease.State.HELD && lock.isReserved() && !lock.isSuperseded;
    }

    /** Processes any request of this member that got no reply. */
    void onNoReply(final long number, final long nowNs) {
        final Batch batch = open.remove(number);
        if (batch != null) {
            batch.transfer.openBatches--;
            batch.transfer.maxOpenBatches = MIN_OPEN_BATCHES;
            batch.transfer.resumeNs = nowNs + RETRY_NS;
            batch.transfer.unsent.addAll(batch.locks);
        }
    }

    /** Sends the batches that are due. A transfer ends one lease time after its voter has begun to vote, at the latest. */
    void send(final long nowNs) {
        for (int voter = 0; voter < transfers.size(); voter++) {
            final Transfer transfer = transfers.get(voter);
            if (nowNs - transfer.votingNs > ballots.times().grantNs()) {
                transfer.unsent.clear();
            }
            while (transfer.isReady() && nowNs >= transfer.resumeNs) {
                final List<LockLease> locks = takeBatch(transfer.unsent, any -> true, nowNs);
                locks.removeIf(lock -> !isHeldAndReserved(lock));
                if (!locks.isEmpty()) {
                    transfer.openBatches++;
                    open.put(++lastNumber, new Batch(transfer, locks, nowNs));
                    effects.ask(ballots.restoration(locks, nowNs), lastNumber, voter);
                }
            }
        }
    }

    /** Removes the first lock from a queue that is not empty, and the eligible ones after it that can share its ballot. */
    List<LockLease> takeBatch(final Set<LockLease> queue, final Predicate<LockLease> isEligible, final long nowNs) {
        final List<LockLease> batch = new ArrayList<>();
        int length = 0;
        for (final Iterator<LockLease> locks = queue.iterator(); locks.hasNext(); ) {
            final LockLease lock = locks.next();
            length += BallotFactory.length(lock.part()) + BallotFactory.RESERVATION_LENGTH;
            if (!batch.isEmpty()
                    && (length > BallotFactory.LOCK_BATCH_LENGTH
                            || !isEligible.test(lock)
                            || (outdated != 0 && !isSimilar(batch.get(0), lock, nowNs)))) {
                break;
            }
            batch.add(lock);
            locks.remove();
        }
        return batch;
    }

    private static boolean isSimilar(final LockLease first, final LockLease other, final long nowNs) {
        return first.serial == other.serial
                && Math.abs(first.reservedUntilNs - other.reservedUntilNs) <= SIMILAR_NS
                && Math.abs(Math.max(nowNs, first.holdUntilNs) - Math.max(nowNs, other.holdUntilNs)) <= SIMILAR_NS;
    }

    /** Returns when {@link #send} is due, or {@link Holder#NEVER}. */
    long dueNs() {
        long dueNs = Holder.NEVER;
        for (final Transfer transfer : transfers) {
            dueNs = transfer.isReady() ? Math.min(dueNs, transfer.resumeNs) : dueNs;
        }
        return dueNs;
    }
}

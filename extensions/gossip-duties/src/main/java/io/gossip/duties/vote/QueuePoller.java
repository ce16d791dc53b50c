package io.gossip.duties.vote;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Polls the voters for the lock requests that are <i>parked</i>: queued at the voters and waiting for a notification. One message of constant
 * size keeps all of them queued, and its reply covers lost notifications and expired leases.
 *
 * <p>If no majority confirms that it has all requests, they are repeated by name at a limited rate. This happens after voters have restarted,
 * and with voters before revision 2, which do not notify. Not thread-safe.
 */
final class QueuePoller {
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long UNCONFIRMED_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /** A request is repeated after this time in any case, because an obsolete entry in a voter's count can hide a missing one. */
    private static final long MAX_PARKED_NS = TimeUnit.SECONDS.toNanos(30);
    /** Bytes of requests that are repeated in one interval. */
    private static final int REPEAT_LENGTH = 4_096;

    private static final int FIRST_NOTIFYING_REVISION = 2;

    private final long requester;
    private final int voterCount;
    private final Holder.Effects effects;
    /** When each request was parked, oldest first. */
    private final Map<LockLease, Long> parked = new LinkedHashMap<>();
    /** A bit for each voter that is known not to answer polls. */
    private long outdated;

    private long number;
    private long polledNs;
    private int expectedCount;
    private int outstanding;
    private int confirmations;

    QueuePoller(final BallotFactory ballots, final Holder.Effects effects) {
        this.requester = ballots.requester();
        this.voterCount = ballots.voters().size();
        this.effects = effects;
        this.confirmations = voterCount;
    }

    void park(final LockLease lock, final long nowNs) {
        if (parked.isEmpty() && nowNs - polledNs > 2 * INTERVAL_NS) {
            polledNs = nowNs;
        }
        parked.put(lock, nowNs);
    }

    void remove(final LockLease lock) {
        parked.remove(lock);
    }

    void onRevision(final int voter, final int revision) {
        outdated = revision < FIRST_NOTIFYING_REVISION ? outdated | 1L << voter : outdated & ~(1L << voter);
    }

    /** The status is null if the voter did not reply. */
    void onReply(final long poll, final @Nullable QueueStatus status) {
        if (poll == number) {
            outstanding--;
            confirmations += status != null && status.queuedCount() >= Math.min(expectedCount, parked.size()) ? 1 : 0;
        }
    }

    private boolean isConfirmed() {
        return Math.min(confirmations, voterCount - Long.bitCount(outdated)) > voterCount / 2;
    }

    long dueNs() {
        if (parked.isEmpty() || (outstanding > 0 && !isConfirmed())) {
            return Holder.NEVER;
        }
        return polledNs + (isConfirmed() ? INTERVAL_NS : UNCONFIRMED_INTERVAL_NS);
    }

    /** Polls if that is due, and returns the requests to repeat by name. */
    List<LockLease> run(final long nowNs) {
        if (nowNs < dueNs()) {
            return List.of();
        }
        final List<LockLease> repeated = oldest(isConfirmed() ? nowNs - MAX_PARKED_NS : nowNs);
        number++;
        polledNs = nowNs;
        expectedCount = parked.size();
        confirmations = 0;
        outstanding = voterCount - Long.bitCount(outdated);
        for (int voter = 0; voter < voterCount; voter++) {
            if ((outdated >> voter & 1) == 0) {
                effects.poll(requester, number, voter);
            }
        }
        return repeated;
    }

    private List<LockLease> oldest(final long parkedByNs) {
        final List<LockLease> locks = new ArrayList<>();
        int length = 0;
        long ticket = 0;
        for (final Map.Entry<LockLease, Long> entry : parked.entrySet()) {
            if (length >= REPEAT_LENGTH || entry.getValue() > parkedByNs) {
                break;
            }
            final LockLease lock = entry.getKey();
            // Consecutive requests with one ticket share a ballot.
            length += BallotFactory.length(lock.part()) + (lock.ticket == ticket ? 0 : BallotFactory.HEADER_LENGTH);
            ticket = lock.ticket;
            locks.add(lock);
        }
        return locks;
    }
}

package io.gossip.duties.vote;

import io.gossip.duties.vote.Ballot.Kind;
import io.gossip.spi.duty.DutyPart;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Sends the releases of locks and tracks their acknowledgements. A lost release of a plain lock costs one lease time. One that ends a
 * reservation could cost hours, so it is retransmitted. Plain releases share ballots. Not thread-safe.
 */
final class ReleaseTracker {
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(500);
    /** How long retransmission continues after a majority that consists of voters without reservations has acknowledged. */
    private static final long LINGER_NS = TimeUnit.SECONDS.toNanos(30);

    private final BallotFactory ballots;
    private final RequestWindow window;
    private final Holder.Effects effects;
    private final int voterCount;
    /** Releases that wait for room in the window. */
    private final Deque<Release> unsent = new ArrayDeque<>();

    private final Map<Long, Transmission> open = new TreeMap<>();
    /** In the order of {@link Release#retryNs}. */
    private final Deque<Release> retries = new ArrayDeque<>();
    /** In the order of {@link Release#reportNs}. */
    private final Set<Release> unreported = new LinkedHashSet<>();
    /** Negative, unlike the numbers of {@link VoteRounds}. */
    private long lastNumber;

    /** Receives the queues that the replies to a release show. */
    interface QueueListener {
        /** A majority of the voters has waiters for the name, none of which has a higher ticket than the given one. */
        void onQueue(DutyPart name, long highestTicket, long nowNs);
    }

    private static final class Release {
        private final LockLease lock;
        private final boolean endsReservation;
        private final Consumer<Boolean> result;
        private final long reportNs;
        /** Whether the voters still have a live grant, because the lease was valid and the release has not been sent. */
        private boolean isGrantLive;

        private long deadlineNs;
        private long retryNs;
        private long acknowledged;
        /** Whether a voter has recorded the end of the reservation. The other voters copy it from there. */
        private boolean isRecorded;

        Release(
                final LockLease lock,
                final boolean endsReservation,
                final Consumer<Boolean> result,
                final long reportNs) {
            this.lock = lock;
            this.endsReservation = endsReservation;
            this.result = result;
            this.reportNs = reportNs;
            this.deadlineNs = Math.max(reportNs, lock.longestReservedUntilNs);
        }
    }

    /** One ballot that awaits replies. */
    private static final class Transmission {
        private final List<Release> releases = new ArrayList<>();
        private int outstanding;
        private int repliesWithQueue;
        private long highestTicket;
    }

    ReleaseTracker(final BallotFactory ballots, final RequestWindow window, final Holder.Effects effects) {
        this.ballots = ballots;
        this.window = window;
        this.effects = effects;
        this.voterCount = ballots.voters().size();
    }

    /**
     * Ends a lock's claim, which must precede the release, and queues the release.
     *
     * @param result receives true once a majority has acknowledged it, and false after a lease time at the latest
     */
    void start(final LockLease lock, final boolean endsReservation, final Consumer<Boolean> result, final long nowNs) {
        final Release release = new Release(
                lock, endsReservation, result, nowNs + ballots.times().grantNs());
        release.isGrantLive = lock.claim.isValid(nowNs);
        lock.claim.end();
        lock.serial += endsReservation ? 1 : 0;
        unsent.add(release);
        unreported.add(release);
    }

    /** Returns the released locks that the voters still regard as held. */
    Stream<Lease> liveGrants() {
        return unsent.stream().filter(release -> release.isGrantLive).map(release -> release.lock);
    }

    /** Sends as many releases as the window admits. */
    void send(final long nowNs) {
        while (!unsent.isEmpty() && window.hasRoom()) {
            final Release first = unsent.getFirst();
            final Transmission transmission = nextBatch();
            final Ballot ballot = ballots.of(
                    Kind.RELEASE,
                    transmission.releases.stream().map(release -> release.lock).toList(),
                    first.endsReservation ? first.lock.reservation(LockFields.Mode.PLAIN, nowNs) : LockFields.NONE);
            open.put(--lastNumber, transmission);
            window.add(lastNumber, ballot);
            for (int voter = 0; voter < voterCount; voter++) {
                if ((first.acknowledged >> voter & 1) == 0) {
                    transmission.outstanding++;
                    effects.ask(ballot, lastNumber, voter);
                }
            }
        }
    }

    private Transmission nextBatch() {
        final Transmission batch = new Transmission();
        int length = 0;
        Release last;
        do {
            last = unsent.removeFirst();
            last.isGrantLive = false;
            batch.releases.add(last);
            length += BallotFactory.length(last.lock.part());
        } while (!last.endsReservation
                && !unsent.isEmpty()
                && !unsent.getFirst().endsReservation
                && length + BallotFactory.length(unsent.getFirst().lock.part()) <= BallotFactory.LOCK_BATCH_LENGTH);
        return batch;
    }

    /** The listener is called before the result of the release is reported, since its owner may then ask for the lock again. */
    void onReply(final long number, final int voter, final Reply reply, final QueueListener queues, final long nowNs) {
        final Transmission transmission = open.get(number);
        if (transmission != null && reply.verdict() == Reply.Verdict.YES) {
            transmission.highestTicket = Math.max(transmission.highestTicket, reply.highestToken());
            if (reply.highestToken() > 0 && ++transmission.repliesWithQueue == voterCount / 2 + 1) {
                queues.onQueue(transmission.releases.get(0).lock.part(), transmission.highestTicket, nowNs);
            }
            for (final Release release : transmission.releases) {
                release.acknowledged |= 1L << voter;
                release.isRecorded |= reply.revision() > 0;
                final int count = Long.bitCount(release.acknowledged);
                if (count > voterCount / 2) {
                    window.remove(number);
                    report(release, true);
                    final boolean isComplete = release.isRecorded || count == voterCount;
                    release.deadlineNs = Math.min(release.deadlineNs, isComplete ? nowNs : nowNs + LINGER_NS);
                }
            }
        }
        onNoReply(number, nowNs);
    }

    /** Counts one request as finished. */
    void onNoReply(final long number, final long nowNs) {
        final Transmission transmission = open.get(number);
        if (transmission == null || --transmission.outstanding > 0) {
            return;
        }
        open.remove(number);
        window.remove(number);
        for (final Release release : transmission.releases) {
            if (release.endsReservation && nowNs < release.deadlineNs) {
                release.retryNs = nowNs + RETRY_NS;
                retries.add(release);
            } else {
                report(release, false);
            }
        }
    }

    private void report(final Release release, final boolean isConfirmed) {
        if (unreported.remove(release)) {
            release.result.accept(isConfirmed);
        }
    }

    void run(final long nowNs) {
        while (nextReportNs() <= nowNs) {
            report(unreported.iterator().next(), false);
        }
        while (!retries.isEmpty() && retries.getFirst().retryNs <= nowNs) {
            unsent.add(retries.removeFirst());
        }
    }

    private long nextReportNs() {
        return unreported.isEmpty() ? Holder.NEVER : unreported.iterator().next().reportNs;
    }

    long dueNs() {
        return Math.min(nextReportNs(), retries.isEmpty() ? Holder.NEVER : retries.getFirst().retryNs);
    }

    /** Returns whether the result of every release has been reported. */
    boolean isSettled() {
        return unreported.isEmpty();
    }

    void close() {
        List.copyOf(unreported).forEach(release -> report(release, false));
        unsent.clear();
        retries.clear();
        open.clear();
    }
}

package io.gossip.duties.vote;

import io.gossip.duties.vote.Ballot.Kind;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Sends the releases of locks and tracks their acknowledgements. A lost release of a plain lock costs one lease time. One that ends a
 * reservation could cost hours, so it is retransmitted. Not thread-safe.
 */
final class ReleaseTracker {
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);
    /** How long retransmission continues after a majority that consists of voters without reservations has acknowledged. */
    private static final long LINGER_NS = TimeUnit.SECONDS.toNanos(30);

    private final BallotFactory ballots;
    private final Holder.Effects effects;
    private final int voterCount;
    private final Map<Long, Release> open = new TreeMap<>();
    /** Negative, unlike the numbers of {@link VoteRounds}. */
    private long lastNumber;

    private static final class Release {
        private final LockLease lock;
        private final boolean endsReservation;
        private final Consumer<Boolean> result;
        private final long reportNs;
        private long giveUpNs;
        private long retryNs;
        private long acknowledged;
        private int outstanding;
        /** Whether a voter has recorded the end of the reservation. The other voters copy it from there. */
        private boolean isRecorded;

        private boolean isReported;

        Release(
                final LockLease lock,
                final boolean endsReservation,
                final Consumer<Boolean> result,
                final long reportNs) {
            this.lock = lock;
            this.endsReservation = endsReservation;
            this.result = result;
            this.reportNs = reportNs;
            this.giveUpNs = Math.max(reportNs, lock.reservedUntilNs);
        }

        void report(final boolean isConfirmed) {
            if (!isReported) {
                isReported = true;
                result.accept(isConfirmed);
            }
        }
    }

    ReleaseTracker(final BallotFactory ballots, final Holder.Effects effects) {
        this.ballots = ballots;
        this.effects = effects;
        this.voterCount = ballots.voters().size();
    }

    /** Sends a release. The result is true once a majority has acknowledged it, and false after a lease time at the latest. */
    void start(final LockLease lock, final boolean endsReservation, final Consumer<Boolean> result, final long nowNs) {
        final Release release = new Release(
                lock, endsReservation, result, nowNs + ballots.times().grantNs());
        lock.serial += endsReservation ? 1 : 0;
        open.put(--lastNumber, release);
        send(lastNumber, release, nowNs);
    }

    private void send(final long number, final Release release, final long nowNs) {
        final LockFields fields = release.endsReservation ? release.lock.reservation(nowNs) : LockFields.NONE;
        final Ballot ballot = ballots.of(Kind.RELEASE, List.of(release.lock), fields);
        release.retryNs = nowNs + RETRY_NS;
        for (int voter = 0; voter < voterCount; voter++) {
            if ((release.acknowledged >> voter & 1) == 0) {
                release.outstanding++;
                effects.ask(ballot, number, voter);
            }
        }
    }

    void onReply(final long number, final int voter, final Reply reply, final long nowNs) {
        final Release release = open.get(number);
        if (release == null || reply.verdict() != Reply.Verdict.YES) {
            onSilence(number);
            return;
        }
        release.acknowledged |= 1L << voter;
        release.isRecorded |= reply.revision() > 0;
        final int count = Long.bitCount(release.acknowledged);
        if (count > voterCount / 2) {
            release.report(true);
            release.giveUpNs = Math.min(release.giveUpNs, nowNs + LINGER_NS);
            if (!release.endsReservation || release.isRecorded || count == voterCount) {
                open.remove(number);
            }
        }
        onSilence(number);
    }

    void onSilence(final long number) {
        final Release release = open.get(number);
        if (release != null && --release.outstanding == 0 && !release.endsReservation) {
            open.remove(number);
            release.report(false);
        }
    }

    void run(final long nowNs) {
        open.entrySet().removeIf(entry -> {
            final Release release = entry.getValue();
            if (nowNs >= release.reportNs) {
                release.report(false);
            }
            if (nowNs >= release.retryNs) {
                send(entry.getKey(), release, nowNs);
            }
            return nowNs >= release.giveUpNs;
        });
    }

    long dueNs() {
        return open.values().stream()
                .mapToLong(release -> release.retryNs)
                .min()
                .orElse(Holder.NEVER);
    }

    /** Returns whether the result of every release has been reported. */
    boolean isSettled() {
        return open.values().stream().allMatch(release -> release.isReported);
    }

    void close() {
        open.values().forEach(release -> release.report(false));
        open.clear();
    }
}

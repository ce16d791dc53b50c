package io.gossip.duties.vote;

import io.gossip.duties.vote.Ballot.Kind;
import io.gossip.spi.duty.DutyPart;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Creates the ballots of one member, each of which fits a message.
 *
 * @param requester the random id of this process
 * @param times the durations that it uses
 * @param voters short hashes of the voters' names
 */
record BallotFactory(long requester, DutyTimes times, List<Integer> voters) {
    /** Approximate bytes of a ballot without its names, including the packet's headers. */
    static final int HEADER_LENGTH = 128;
    /** Approximate bytes of one entry of {@link Ballot#reservations}. */
    static final int RESERVATION_LENGTH = 16;

    /** Bytes of names in a batch of lock requests, which then fits one datagram. */
    static final int LOCK_BATCH_LENGTH = 800;

    /** Maximum number of leases in one ballot. */
    private static final int MAX_LEASES = 500;
    /** Maximum length of a ballot, and of a reply that refuses each lease for a different reason. */
    private static final int MAX_LENGTH = 40_000;
    /** Upper bound of the bytes for one lease, without its name. */
    private static final int BYTES_BESIDE_NAME = 40;
    /** Upper bound of the UTF-8 bytes for one {@code char}. */
    private static final int MAX_CHARACTER_BYTES = 3;

    private static final int TOKEN_LENGTH = 14;

    /** Returns the approximate bytes of a lock's name and token in a ballot. */
    static int length(final DutyPart name) {
        return name.duty().getBytes(StandardCharsets.UTF_8).length + TOKEN_LENGTH;
    }

    /** Splits the leases into batches that fit one ballot each. */
    static List<List<Lease>> batches(final List<? extends Lease> all) {
        final List<List<Lease>> batches = new ArrayList<>();
        int from = 0;
        int bytes = 0;
        for (int i = 0; i < all.size(); i++) {
            final int next = BYTES_BESIDE_NAME
                    + MAX_CHARACTER_BYTES * all.get(i).part().duty().length();
            if (i - from == MAX_LEASES || bytes + next > MAX_LENGTH) {
                batches.add(List.copyOf(all.subList(from, i)));
                from = i;
                bytes = 0;
            }
            bytes += next;
        }
        if (from < all.size()) {
            batches.add(List.copyOf(all.subList(from, all.size())));
        }
        return batches;
    }

    /** Returns a ballot for the given leases. */
    Ballot of(final Kind kind, final Collection<? extends Lease> some, final LockFields lock) {
        final Map<DutyPart, Long> tokens = new TreeMap<>();
        some.forEach(lease -> tokens.put(lease.part(), lease.token));
        return of(kind, tokens, lock);
    }

    /** Returns a ballot that renews reserved locks and restores their reservations. Its common fields end no reservation early, and override no version. */
    Ballot restoration(final List<LockLease> locks, final long nowNs) {
        final Map<DutyPart, LockFields> each = new TreeMap<>();
        long holdMs = 0;
        long reserveMs = 0;
        long serial = Long.MAX_VALUE;
        for (final LockLease lock : locks) {
            final LockFields fields = lock.reservation(LockFields.Mode.RESTORE, nowNs);
            each.put(lock.part(), fields);
            holdMs = Math.max(holdMs, fields.holdMs());
            reserveMs = Math.max(reserveMs, fields.reserveMs());
            serial = Math.min(serial, fields.serial());
        }
        final Ballot ballot =
                of(Kind.RENEW, locks, new LockFields(holdMs, reserveMs, serial, 0, LockFields.Mode.RESTORE));
        return locks.size() == 1 ? ballot : ballot.withReservations(each);
    }

    /** Returns a ballot for the given names and tokens. */
    Ballot of(final Kind kind, final Map<DutyPart, Long> tokens, final LockFields lock) {
        final boolean isAll = kind == Kind.RENEW_ALL;
        return new Ballot(
                kind,
                requester,
                TimeUnit.NANOSECONDS.toMillis(times.grantNs()),
                voters,
                lock,
                isAll ? Map.of() : tokens,
                isAll ? tokens.size() : 0,
                isAll ? Ballot.digest(tokens) : 0);
    }
}

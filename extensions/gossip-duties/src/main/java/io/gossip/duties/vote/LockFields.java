package io.gossip.duties.vote;

/**
 * The fields of a {@link Ballot} that only locks use. Voters of revision 0 read {@code holdMs} and ignore the others.
 *
 * @param holdMs remaining minimum hold time
 * @param reserveMs how long the name stays reserved unless it is released; in a release, how long it would have stayed so
 * @param serial orders the changes of one {@link Reservation}; 0 if the ballot changes none, or comes from revision 0
 * @param ticket position of a waiting request in the {@link WaitQueues}, lowest first; 0 if the request does not wait
 * @param mode read by voters from revision 2 on
 */
public record LockFields(long holdMs, long reserveMs, long serial, long ticket, Mode mode) {
    /** The fields of a ballot for shards, or for a lock without any option. */
    public static final LockFields NONE = new LockFields(0, 0, 0, 0);

    /** Refines a request. */
    public enum Mode {
        /** No refinement. */
        PLAIN("-"),
        /** The requester wants a notification when the lock is available. In a release, it returns a grant and stays in the queue. */
        NOTIFY("n"),
        /** A waiter's last attempt, after which it leaves the queue. */
        LAST("l"),
        /** Renews a reserved lock whose lease has lapsed, provided that no other process has held it since. */
        RESTORE("r");

        final String letter;

        Mode(final String letter) {
            this.letter = letter;
        }

        /** Ignores the modes of later revisions. */
        static Mode of(final String letter) {
            for (final Mode mode : values()) {
                if (mode.letter.equals(letter)) {
                    return mode;
                }
            }
            return PLAIN;
        }
    }

    /** Creates fields with {@link Mode#PLAIN}. */
    public LockFields(final long holdMs, final long reserveMs, final long serial, final long ticket) {
        this(holdMs, reserveMs, serial, ticket, Mode.PLAIN);
    }

    /** Returns whether the ballot creates or changes a reservation. */
    public boolean changesReservation() {
        return holdMs > 0 || serial > 0;
    }

    /** Returns whether a voter of revision 0 would ignore a part of the request. */
    public boolean needsRevision1() {
        return serial != 0 || ticket != 0;
    }
}

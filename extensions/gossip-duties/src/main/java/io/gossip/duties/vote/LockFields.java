package io.gossip.duties.vote;

/**
 * The fields of a {@link Ballot} that only locks use. Voters of revision 0 read {@code holdMs} and ignore the others.
 *
 * @param holdMs remaining minimum hold time
 * @param reserveMs how long the name stays reserved unless it is released; in a release, how long it would have stayed so
 * @param serial orders the changes of one {@link Reservation}; 0 if the ballot changes none, or comes from revision 0
 * @param ticket position of a waiting request in the {@link WaitQueues}, lowest first; 0 if the request does not wait
 */
public record LockFields(long holdMs, long reserveMs, long serial, long ticket) {
    /** The fields of a ballot for shards, or for a lock without any option. */
    public static final LockFields NONE = new LockFields(0, 0, 0, 0);

    /** Returns whether the ballot creates or changes a reservation. */
    public boolean changesReservation() {
        return holdMs > 0 || serial > 0;
    }

    /** Returns whether a voter of revision 0 would ignore a part of the request. */
    public boolean needsRevision1() {
        return serial != 0 || ticket != 0;
    }
}

package io.gossip.core.flow;

/**
 * The kinds of traffic that can be delayed. The first three share the datagram bucket, and each leaves a reserve for those
 * before it, so none can starve another. The others have a bucket each. Probes between members are never delayed.
 *
 * <pre>
 * GOSSIP          the whole datagram bucket
 * REPAIR          all but a quarter of it
 * BROADCAST       half of it
 * FAILURE_CHECK   a bucket that fills at half of byteBudget
 * UNKNOWN_PEER    a bucket that fills at a quarter of byteBudget
 * RELIABLE        a bucket that fills at four times byteBudget; bulk transfers are exempt unless a budget is set
 * </pre>
 *
 * <p>Pulls and the pings to new members may overdraw the datagram bucket by the budget of one tick, so that the gossip round cannot
 * starve them. The notices of a graceful leave have a bucket outside these classes, which fills at 1 MB/s.
 */
public enum TrafficClass {
    /** The rumors, membership updates and digest of a gossip round. */
    GOSSIP(0),
    /** Pulls, and the deltas that answer them. */
    REPAIR(1),
    /** Fresh writes, which are sent ahead of the next gossip round. */
    BROADCAST(2),
    /** Checks of suspected members, and urgent membership updates. */
    FAILURE_CHECK(0),
    /** Replies to nodes that are not members. */
    UNKNOWN_PEER(0),
    /** Messages on the reliable lane. */
    RELIABLE(0);

    private final int reservedQuarters;

    TrafficClass(final int reservedQuarters) {
        this.reservedQuarters = reservedQuarters;
    }

    /** Returns the tokens of the bucket that this class may use. */
    long available(final TokenBucket bucket) {
        return bucket.tokens() - bucket.capacity() / 4 * reservedQuarters;
    }
}

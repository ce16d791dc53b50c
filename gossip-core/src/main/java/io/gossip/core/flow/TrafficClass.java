package io.gossip.core.flow;

/**
 * The kinds of traffic that can be delayed. The first three share the datagram bucket, and each leaves a reserve for those
 * before it, so none can starve another. The others have a bucket each. Probes between members are never delayed.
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

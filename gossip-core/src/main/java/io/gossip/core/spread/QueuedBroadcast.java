package io.gossip.core.spread;

/** A write that is queued to be broadcast within a range of members. Pooled. */
final class QueuedBroadcast {
    long owner;
    /** The order that the range refers to. */
    BroadcastTree tree;

    long from;
    long to;
    /** The attempts that count as made: 0 normally, more if the range arrived on a detour. */
    int tries;

    /** The version before the write. */
    long fromVersionExclusive;
    /** Whether the write is part of a {@linkplain BroadcastEncoder#isSeries series}. Set when it is sent. */
    boolean isOfSeries;

    /** The length of a packet with this broadcast. Set when it is sent. */
    int length;

    /** Whether the write has waited in this node's {@link WriteCollector}. */
    boolean isCollected;

    long sinceNs;

    /** Makes this the second attempt of a broadcast that has been sent. */
    void repeat(final QueuedBroadcast sent) {
        owner = sent.owner;
        tree = sent.tree;
        fromVersionExclusive = sent.fromVersionExclusive;
        isOfSeries = sent.isOfSeries;
        length = sent.length;
        tries = 1;
    }
}

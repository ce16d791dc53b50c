package io.gossip.core.spread;

/** A broadcast to one subtree that awaits its acknowledgement. Ordered by the time of the next retransmission. Pooled. */
final class UnackedBroadcast implements Comparable<UnackedBroadcast> {
    long owner;
    /** The order that the range refers to. */
    BroadcastTree tree;

    long from;
    long to;
    /** Whether it carries the writes after {@link #fromVersionExclusive} and no earlier ones. */
    boolean isOfSeries;

    long fromVersionExclusive;
    /** The length of a packet with only this broadcast, or of a full packet if that is unknown. */
    int length;

    /** When it was first due to be sent. */
    long createdNs;

    int token;
    /** The hash of the most recent target. */
    long target;

    int tries;
    /** Whether it has not been sent yet. */
    boolean isFresh;
    /** The token with the attempt number and the detour flag. */
    int wireToken;
    /** Whether pacing withheld the last attempt. */
    boolean isWithheld;

    /** Whether the last attempt used only the datagram lane. */
    boolean isDatagram;

    /** Whether it waits for the next batch of a throttled member. */
    boolean isDeferred;

    long sentNs;
    /** The send times of the latest attempts. */
    final long[] triesNs = new long[8];

    long nextNs;
    /** Whether it has been acknowledged. */
    boolean isAcknowledged;

    @Override
    public int compareTo(final UnackedBroadcast other) {
        return Long.compare(nextNs, other.nextNs);
    }
}

package io.gossip.core.counters;

import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.spi.LabelledCounters;
import io.gossip.spi.Lane;
import io.gossip.spi.annotation.Internal;

/**
 * The counts of one node over all its runs. Any thread reads. Methods named after an event are for the protocol thread, as are
 * those that end in {@code Release}; {@link #increment} and {@link #add} are for what other threads count. Counting allocates
 * nothing, but for the first duration of each kind.
 */
public final class NodeCounters extends LabelledCounters<NodeCounter> {
    private long latePublishNs;
    private final DurationGauges suspicions = new DurationGauges(
            this, NodeCounter.SUSPICION_MEDIAN, NodeCounter.SUSPICION_P99, NodeCounter.SUSPICION_LONGEST);
    private final DurationGauges lags =
            new DurationGauges(this, NodeCounter.LAG_MEDIAN, NodeCounter.LAG_P99, NodeCounter.LAG_LONGEST);

    private volatile UndecodedListener undecodedOrNull;

    /**
     * Learns of the values that are omitted because a codec has rejected them. It is called on any thread.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag")
    public interface UndecodedListener {
        /** {@code kind} says what {@code name} is the name of: a key, a topic or a question. */
        void onUndecoded(String kind, String name, NodeId from, Throwable cause);
    }

    /** All are 0. */
    public NodeCounters() {
        super(NodeCounter.class);
    }

    /**
     * A packet was handed to the transport.
     *
     * @param code what the transport said
     * @param length bytes, packet header included
     */
    public void onSend(final Lane lane, final int code, final int length) {
        final boolean isPacket = lane == Lane.BEST_EFFORT;
        if (code > 0) {
            incrementRelease(isPacket ? NodeCounter.PACKETS_SENT : NodeCounter.MESSAGES_SENT);
            addRelease(isPacket ? NodeCounter.PACKET_BYTES_SENT : NodeCounter.MESSAGE_BYTES_SENT, length);
        } else {
            incrementRelease(isPacket ? NodeCounter.PACKET_SENDS_FAILED : NodeCounter.MESSAGE_SENDS_FAILED);
        }
    }

    /** What was handed to the transport last has grown on its way by so many bytes. */
    public void onOverhead(final Lane lane, final int bytes) {
        addRelease(lane == Lane.BEST_EFFORT ? NodeCounter.PACKET_BYTES_SENT : NodeCounter.MESSAGE_BYTES_SENT, bytes);
    }

    /** The byte budget did not allow a packet. */
    public void onWithheld(final Lane lane) {
        incrementRelease(lane == Lane.BEST_EFFORT ? NodeCounter.PACKETS_WITHHELD : NodeCounter.MESSAGES_WITHHELD);
    }

    /**
     * A suspicion is over.
     *
     * @param end {@link NodeCounter#SUSPICIONS_REFUTED} or {@link NodeCounter#SUSPICIONS_CONFIRMED}
     * @param durationNs since it began here
     */
    public void onSuspicionEnded(final NodeCounter end, final long durationNs) {
        incrementRelease(end);
        suspicions.record(durationNs);
    }

    /**
     * More of a record is visible that was heard of before it was here.
     *
     * @param lagNs since it was first heard of
     */
    public void onLatePublish(final long lagNs) {
        incrementRelease(NodeCounter.LATE_PUBLISHES);
        lags.record(lagNs);
        latePublishNs += lagNs;
    }

    /** {@return how late all of those were together; protocol thread only} */
    public long latePublishNs() {
        return latePublishNs;
    }

    /**
     * The protocol thread ran late.
     *
     * @param lateNs by how much
     */
    public void onStalled(final long lateNs) {
        incrementRelease(NodeCounter.STALLS);
        addRelease(NodeCounter.STALLED_NS, lateNs);
        setRelease(NodeCounter.STALL_LONGEST, Math.max(lateNs, value(NodeCounter.STALL_LONGEST)));
    }

    /**
     * A duty cycle is over: shares of durations are computed anew, at most once a second.
     *
     * @param nowNs the present
     */
    public void onCycle(final long nowNs) {
        suspicions.refresh(nowNs);
        lags.refresh(nowNs);
    }

    /** {@return packets handed to the transport so far} */
    public long packetsSent(final Lane lane) {
        return value(lane == Lane.BEST_EFFORT ? NodeCounter.PACKETS_SENT : NodeCounter.MESSAGES_SENT);
    }

    /** {@return packets that the transport did not take} */
    public long sendsFailed(final Lane lane) {
        return value(lane == Lane.BEST_EFFORT ? NodeCounter.PACKET_SENDS_FAILED : NodeCounter.MESSAGE_SENDS_FAILED);
    }

    /** {@return times that the byte budget did not allow a packet} */
    public long sendsWithheld(final Lane lane) {
        return value(lane == Lane.BEST_EFFORT ? NodeCounter.PACKETS_WITHHELD : NodeCounter.MESSAGES_WITHHELD);
    }

    /** {@return bytes of the packets sent} */
    public long bytesSent(final Lane lane) {
        return value(lane == Lane.BEST_EFFORT ? NodeCounter.PACKET_BYTES_SENT : NodeCounter.MESSAGE_BYTES_SENT);
    }

    /**
     * Sets the listener for {@link #onUndecoded}.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag")
    public void reportUndecodedTo(final UndecodedListener listener) {
        undecodedOrNull = listener;
    }

    /**
     * Counts and reports a value that is omitted without an exception for the application. Thread-safe.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag")
    public void onUndecoded(final String kind, final String name, final NodeId from, final Throwable cause) {
        increment(NodeCounter.VALUES_UNDECODED);
        if (undecodedOrNull != null) {
            undecodedOrNull.onUndecoded(kind, name, from, cause);
        }
    }
}

package io.gossip.sim.network;

import io.gossip.sim.trace.Trace;
import io.gossip.sim.trace.TraceKind;
import io.gossip.spi.Arguments;
import io.gossip.spi.Lane;
import java.util.BitSet;
import java.util.List;

/**
 * One direction of a link that several pairs of hosts share: its packets leave it one after the other, and those that find the queue full
 * are lost. A message of the reliable lane goes in segments, which wait while half of the queue is full, as TCP learns to. It counts what
 * is sent over it. One thread.
 */
public final class SharedLink {
    private static final long LOST = -1;
    /** Headers of Ethernet, IPv4 and UDP. */
    private static final int OVERHEAD = 42;

    private static final int SEGMENT_LENGTH = 1_400;
    private static final double NS_PER_SECOND = 1e9;

    private final Trace trace;
    private final String name;
    /** Places of the hosts at its ends; null: all. */
    private final BitSet from;

    private final BitSet to;
    private Bandwidth bandwidth = Bandwidth.UNLIMITED;
    private LinkModel model;
    /** When all that waits has left. */
    private long freeNs = Long.MIN_VALUE / 2;

    private long packets;
    private long bytes;
    private long dropped;

    SharedLink(final Trace trace, final String name, final BitSet from, final BitSet to) {
        this.trace = trace;
        this.name = name;
        this.from = from;
        this.to = to;
    }

    /** Changes how much it carries; what waits already goes on at the old rate. Unlimited at first. */
    public void bandwidth(final Bandwidth value) {
        bandwidth = Arguments.notNull(value, "bandwidth");
        trace.note(TraceKind.FAULT, name, "carries " + value);
    }

    /**
     * Sets how packets fare behind the queue.
     *
     * @param value how its packets fare behind the queue, but for pairs with a link of their own; null: as those of other hosts
     */
    public void link(final LinkModel value) {
        model = value;
        trace.note(TraceKind.FAULT, name, "link " + value);
    }

    /** {@return packets and messages that were sent over it so far, those that found its queue full included} */
    public long packets() {
        return packets;
    }

    /** {@return their bytes, without headers below the packet} */
    public long bytes() {
        return bytes;
    }

    /** {@return packets that found its queue full} */
    public long dropped() {
        return dropped;
    }

    LinkModel modelOrNull() {
        return model;
    }

    boolean carries(final Host sender, final Host receiver) {
        return (from == null || from.get(sender.index)) && (to == null || to.get(receiver.index));
    }

    /**
     * Takes what there is room for.
     *
     * @param flight of which {@link Flight#left} bytes are to be sent, less when this returns
     * @return when to go on with it, negative when it is lost
     */
    long send(final Flight flight, final long nowNs) {
        if (flight.lane == Lane.RELIABLE) {
            return sendSegments(flight, nowNs);
        }
        packets++;
        bytes += flight.length;
        flight.left = 0;
        return sendWhole(flight.length, nowNs);
    }

    private long sendWhole(final int length, final long nowNs) {
        if (waitNs(nowNs) > bandwidth.queueNs()) {
            dropped++;
            return LOST;
        }
        return add(length, nowNs);
    }

    /** @return whether there is any on the way from one host to another */
    static boolean isAny(final Host sender, final Host receiver) {
        boolean isAny = !receiver.incoming.isEmpty();
        for (final SharedLink link : sender.outgoing) {
            isAny |= link.carries(sender, receiver);
        }
        return isAny;
    }

    /**
     * Sends a packet of the system's own through all shared links on its way at once. It is in no count of packets and bytes.
     *
     * @return when it has left the last of them, negative when it is lost
     */
    static long pass(final Host sender, final Host receiver, final int length, final long nowNs) {
        long leftNs = nowNs;
        for (final List<SharedLink> links : List.of(sender.outgoing, receiver.incoming)) {
            for (final SharedLink link : links) {
                final long ownNs = link.carries(sender, receiver) ? link.sendWhole(length, nowNs) : nowNs;
                if (ownNs < 0) {
                    return LOST;
                }
                leftNs += ownNs - nowNs;
            }
        }
        return leftNs;
    }

    private long sendSegments(final Flight flight, final long nowNs) {
        final long roomNs = Math.max(bandwidth.othersNs(), bandwidth.queueNs() / 2);
        while (flight.left > 0 && waitNs(nowNs) <= roomNs) {
            final int length = Math.min(SEGMENT_LENGTH, flight.left);
            add(length, nowNs);
            flight.left -= length;
            bytes += length;
            packets += flight.left == 0 ? 1 : 0;
        }
        return flight.left == 0 ? freeNs : freeNs - roomNs;
    }

    private long waitNs(final long nowNs) {
        return Math.max(freeNs - nowNs, bandwidth.othersNs());
    }

    /** @return when it has left */
    private long add(final int length, final long nowNs) {
        freeNs = nowNs + waitNs(nowNs) + (long) ((length + OVERHEAD) * NS_PER_SECOND / bandwidth.bytesPerSecond());
        return freeNs;
    }
}

package io.gossip.sim.network;

import io.gossip.sim.trace.Trace;
import io.gossip.sim.trace.TraceKind;
import io.gossip.spi.Arguments;
import io.gossip.spi.Lane;
import java.util.BitSet;
import java.util.List;

/**
 * One direction of a simulated link that several hosts share, with a drop-tail queue and traffic counters. Reliable messages are
 * sent in segments that pause while the queue is half full, which approximates TCP congestion control. Not thread-safe.
 */
public final class SharedLink {
    private static final long LOST = -1;
    /** Headers of Ethernet, IPv4 and UDP. */
    private static final int OVERHEAD = 42;

    private static final int SEGMENT_LENGTH = 1_400;
    private static final double NS_PER_SECOND = 1e9;

    private final Trace trace;
    private final String name;
    /** The indexes of the hosts at each end, or null for all hosts. */
    private final BitSet from;

    private final BitSet to;
    private Bandwidth bandwidth = Bandwidth.UNLIMITED;
    private LinkModel model;
    /** The time at which the queue will be empty. */
    private long freeNs = Long.MIN_VALUE / 2;

    /** The connection that has queued the last segment, or null. */
    private Connection lastSender;

    private long packets;
    private long bytes;
    private long dropped;

    SharedLink(final Trace trace, final String name, final BitSet from, final BitSet to) {
        this.trace = trace;
        this.name = name;
        this.from = from;
        this.to = to;
    }

    /** Sets the bandwidth, which is initially unlimited. Queued packets keep their departure times. */
    public void bandwidth(final Bandwidth value) {
        bandwidth = Arguments.notNull(value, "bandwidth");
        trace.note(TraceKind.FAULT, name, "carries " + value);
    }

    /**
     * Sets the latency and loss after the queue, except for host pairs with a model of their own.
     *
     * @param value the model, or null to use that of the hosts
     */
    public void link(final LinkModel value) {
        model = value;
        trace.note(TraceKind.FAULT, name, "link " + value);
    }

    /** {@return the packets and messages sent so far, including dropped ones} */
    public long packets() {
        return packets;
    }

    /** {@return the bytes sent so far, excluding network headers} */
    public long bytes() {
        return bytes;
    }

    /** {@return the packets dropped because the queue was full} */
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
     * Queues as many bytes as possible and subtracts them from {@link Flight#left}.
     *
     * @param isFair whether connections get equal shares; otherwise one keeps the link while it has messages
     * @return the time of the flight's next step, or a negative value if it was dropped
     */
    long send(final Flight flight, final boolean isFair, final long nowNs) {
        if (flight.lane == Lane.RELIABLE) {
            return sendSegments(flight, isFair, nowNs);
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

    /** Returns whether the path between two hosts has a shared link. */
    static boolean isAny(final Host sender, final Host receiver) {
        boolean isAny = !receiver.incoming.isEmpty();
        for (final SharedLink link : sender.outgoing) {
            isAny |= link.carries(sender, receiver);
        }
        return isAny;
    }

    /**
     * Queues a TCP control packet on all shared links of its path, without counting it as traffic.
     *
     * @return the time at which it leaves the last link, or a negative value if it was dropped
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

    private long sendSegments(final Flight flight, final boolean isFair, final long nowNs) {
        final long roomNs = Math.max(bandwidth.othersNs(), bandwidth.queueNs() / 2);
        while (flight.left > 0 && waitNs(nowNs) <= roomNs) {
            final int length = Math.min(SEGMENT_LENGTH, flight.left);
            add(length, nowNs);
            lastSender = flight.connection;
            flight.left -= length;
            bytes += length;
            packets += flight.left == 0 ? 1 : 0;
        }
        // A connection that has just sent tries again a moment after those that are waiting.
        final boolean yields = isFair && flight.connection.equals(lastSender);
        return flight.left == 0 ? freeNs : freeNs - roomNs + (yields ? 1 : 0);
    }

    private long waitNs(final long nowNs) {
        return Math.max(freeNs - nowNs, bandwidth.othersNs());
    }

    /** Queues a packet and returns its departure time. */
    private long add(final int length, final long nowNs) {
        freeNs = nowNs + waitNs(nowNs) + (long) ((length + OVERHEAD) * NS_PER_SECOND / bandwidth.bytesPerSecond());
        return freeNs;
    }
}

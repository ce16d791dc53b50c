package io.gossip.sim.network;

import io.gossip.sim.time.SeededRandom;

/** The reliable lane of one directed pair of hosts: keeps the order, and counts what is under way. */
final class Connection {
    /** Linux's shortest retransmission timeout. */
    private static final long RETRANSMIT_NS = 200_000_000L;

    /** After that many losses in a row TCP gives up, and so does the message. */
    private static final int MAX_RETRANSMITS = 10;

    private VirtualTransport sender;
    private VirtualTransport receiver;
    private boolean isOpen;
    /** Whether a firewall drops all its segments without telling either end. */
    private boolean isForgotten;
    /** Null unless it is open and TCP is modelled. */
    private TcpSender tcp;

    private long lastArrivalNs = Long.MIN_VALUE;
    private long bytesUnderWay;
    /** The last of the messages that are passing shared links, or null. */
    private Flight last;

    /** A connection holds between two lives; another life at either end needs a new handshake. */
    void between(final VirtualTransport newSender, final VirtualTransport newReceiver) {
        if (sender != newSender || receiver != newReceiver) {
            breakUp();
        }
        sender = newSender;
        receiver = newReceiver;
    }

    void breakUp() {
        isOpen = false;
        isForgotten = false;
        tcp = null;
    }

    void forget() {
        isForgotten = isOpen;
    }

    boolean isForgotten() {
        return isForgotten;
    }

    /** Returns whether it is open and retransmits during a cut. */
    boolean outlastsCuts() {
        return tcp != null;
    }

    boolean isServedBy(final TcpSender candidate) {
        return tcp == candidate;
    }

    /** Passes a message to the model of TCP, after a handshake if the connection is not open. */
    void sendOverTcp(final VirtualNetwork network, final Flight flight, final LinkModel link) {
        if (tcp == null) {
            tcp = new TcpSender(network, this, flight.fate, flight.sentNs + (isOpen ? 0 : 2 * link.maxLatencyNs()));
            isOpen = true;
        }
        tcp.send(flight);
    }

    /** Returns the given arrival time, or that of the previous message if it is later. */
    long inOrder(final long atNs) {
        lastArrivalNs = Math.max(lastArrivalNs, atNs);
        return lastArrivalNs;
    }

    /**
     * Draws when the next message arrives: never before the one in front of it, nor before a packet sent at the same
     * time that nothing holds up. A connection that is not open adds a round trip at the link's longest latency.
     *
     * @return time of arrival, or -1 when every attempt was lost; that breaks the connection
     */
    long arrivalNs(final long nowNs, final LinkModel link, final SeededRandom random) {
        long atNs = nowNs + link.maxLatencyNs() + link.latencyNs(random);
        if (!isOpen) {
            atNs += 2 * link.maxLatencyNs();
        }
        int losses = 0;
        while (random.nextDouble() < link.loss()) {
            atNs += RETRANSMIT_NS << Math.min(losses, 3);
            if (++losses > MAX_RETRANSMITS) {
                breakUp();
                return -1;
            }
        }
        isOpen = true;
        return inOrder(atNs);
    }

    /** Appends a message to those that are passing shared links. */
    void begin(final Flight flight) {
        flight.ahead = last;
        if (last != null) {
            last.behind = flight;
        }
        last = flight;
    }

    /** Removes the first of those messages, which has passed all links. */
    void end(final Flight flight) {
        if (flight.behind == null) {
            last = null;
        } else {
            flight.behind.ahead = null;
            flight.behind = null;
        }
    }

    long bytesUnderWay() {
        return bytesUnderWay;
    }

    void add(final int length) {
        bytesUnderWay += length;
    }

    void remove(final int length) {
        bytesUnderWay -= length;
    }
}

package io.gossip.sim.network;

import io.gossip.sim.time.SeededRandom;
import java.util.ArrayDeque;

/**
 * The congestion control and retransmission of one connection, after RFC 5681 and RFC 6298. Each round trip carries one window of segments,
 * and loss is drawn for each segment. A cut loses all of them, so the connection backs off and resumes late.
 */
final class TcpSender implements Runnable {
    private static final int SEGMENT_LENGTH = 1_448;
    private static final int INITIAL_WINDOW = 10 * SEGMENT_LENGTH;
    private static final int MIN_WINDOW = 2 * SEGMENT_LENGTH;

    // The defaults of Linux.
    private static final int MAX_WINDOW = 4 << 20;
    private static final long MIN_TIMEOUT_NS = 200_000_000L;
    private static final long MAX_TIMEOUT_NS = 120_000_000_000L;
    private static final int MAX_TIMEOUTS = 15;

    private final VirtualNetwork network;
    private final Connection connection;
    private final SeededRandom random;
    private final ArrayDeque<Flight> queue = new ArrayDeque<>();
    private int window = INITIAL_WINDOW;
    private int threshold = MAX_WINDOW;
    private int sentInRound;
    private boolean hasLossInRound;
    private int timeouts;

    /** When the current round began. It may lie in the past, because a message arrives here only after its shared links. */
    private long roundNs;

    /** When the last fast retransmission leaves, which holds up all later messages. */
    private long repairedNs = Long.MIN_VALUE;

    TcpSender(final VirtualNetwork network, final Connection connection, final long seed, final long openNs) {
        this.network = network;
        this.connection = connection;
        this.random = new SeededRandom(seed);
        this.roundNs = openNs;
    }

    void send(final Flight flight) {
        flight.left = flight.length;
        queue.addLast(flight);
        if (queue.size() == 1) {
            run();
        }
    }

    @Override
    public void run() {
        final long nowNs = network.time().nowNs();
        while (!queue.isEmpty() && roundNs <= nowNs) {
            final Flight flight = queue.peekFirst();
            final LinkModel link = network.faults().linkOf(flight.from, flight.to);
            final long roundTripNs = link.maxLatencyNs()
                    + network.faults().linkOf(flight.to, flight.from).maxLatencyNs();
            if (flight.left == 0) {
                network.time()
                        .schedule(
                                connection.inOrder(Math.max(nowNs, repairedNs) + link.maxLatencyNs()),
                                queue.removeFirst());
            } else if (sentInRound >= window || flight.sentNs > roundNs + roundTripNs) {
                beginRound(Math.max(flight.sentNs, roundNs + roundTripNs), roundTripNs);
            } else {
                sendSegment(flight, network.isCut(flight) ? 1 : link.loss(), roundTripNs, nowNs);
            }
        }
        if (!queue.isEmpty()) {
            network.time().schedule(roundNs, this);
        }
    }

    private void beginRound(final long startNs, final long roundTripNs) {
        if (hasLossInRound) {
            threshold = Math.max(MIN_WINDOW, window / 2);
            window = threshold;
        } else if (2 * sentInRound >= window) {
            window = Math.min(MAX_WINDOW, window + (window < threshold ? sentInRound : SEGMENT_LENGTH));
        }
        // An idle connection halves its window for each timeout that has passed (RFC 2861).
        final long halvings = Math.min(Integer.SIZE - 1, (startNs - roundNs) / (MIN_TIMEOUT_NS + 2 * roundTripNs));
        window = Math.max(Math.min(window, INITIAL_WINDOW), window >> halvings);
        roundNs = startNs;
        sentInRound = 0;
        hasLossInRound = false;
    }

    private void sendSegment(final Flight flight, final double loss, final long roundTripNs, final long nowNs) {
        final int length = Math.min(SEGMENT_LENGTH, flight.left);
        if (random.nextDouble() < loss) {
            // Only the acknowledgement of a later segment reveals a loss early, and the retransmission can be lost too.
            final boolean isLast = length == flight.left && queue.size() == 1;
            if (isLast || timeouts > 0 || random.nextDouble() < loss) {
                backOff(flight, roundTripNs, nowNs);
                return;
            }
            hasLossInRound = true;
            repairedNs = roundNs + roundTripNs;
        }
        timeouts = 0;
        flight.left -= length;
        sentInRound += length;
    }

    private void backOff(final Flight flight, final long roundTripNs, final long nowNs) {
        if (timeouts == MAX_TIMEOUTS || !connection.isServedBy(this) || flight.sender.isShut()) {
            if (connection.isServedBy(this)) {
                connection.breakUp();
            }
            queue.forEach(network::lose);
            queue.clear();
            return;
        }
        threshold = timeouts == 0 ? Math.max(MIN_WINDOW, window / 2) : threshold;
        window = SEGMENT_LENGTH;
        sentInRound = 0;
        hasLossInRound = false;
        roundNs = nowNs + Math.min(MAX_TIMEOUT_NS, (MIN_TIMEOUT_NS + roundTripNs) << timeouts++);
    }
}

package io.gossip.sim;

import io.gossip.NodeCounter;
import io.gossip.core.counters.NodeCounters;
import io.gossip.core.node.GossipNode;
import io.gossip.spi.PacketHandler;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportLayer;
import java.util.random.RandomGenerator;

/**
 * Deschedules a node's protocol thread between two packets of a poll.
 *
 * <p>All nodes share one thread, which cannot wait. The poll therefore unwinds the duty cycle, and the cycle is later entered again with
 * its original time. That continues it, because the steps before the poll have no further effect at the same time.
 */
final class PreemptingTransport extends TransportLayer {
    private final NodeCounters counters;
    private final RandomGenerator random;
    private double probability;
    private long pauseNs;

    // The state of the unfinished cycle. There is none if no packet has been polled.
    private int polled;
    private long cycleNs;
    private long resumeNs;

    /** Unwinds a duty cycle. */
    private static final class Preemption extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Preemption() {
            super(null, null, false, false);
        }
    }

    PreemptingTransport(final Transport inner, final NodeCounters counters, final RandomGenerator random) {
        super(inner);
        this.counters = counters;
        this.random = random;
    }

    void configure(final double nextProbability, final long nextPauseNs) {
        probability = nextProbability;
        pauseNs = nextPauseNs;
    }

    boolean isDescheduled() {
        return polled > 0;
    }

    /** Returns the time at which a descheduled thread continues. */
    long resumeNs() {
        return resumeNs;
    }

    /** Runs or continues a duty cycle, unless the thread is still descheduled. Returns the amount of work of a completed cycle. */
    int doWork(final GossipNode node, final long nowNs) {
        if (!isDescheduled()) {
            cycleNs = nowNs;
        } else if (nowNs < resumeNs) {
            return 0;
        }
        try {
            return node.doWork(cycleNs);
        } catch (final Preemption e) {
            resumeNs = nowNs + pauseNs;
            return 0;
        }
    }

    /** Returns the time for a command to the node, which must not be later than that of an unfinished cycle. */
    long commandTimeNs(final long nowNs) {
        return isDescheduled() ? cycleNs : nowNs;
    }

    @Override
    public int poll(final PacketHandler handler, final int limit) {
        int count = polled;
        polled = 0;
        if (probability == 0) {
            return count + inner().poll(handler, limit - count);
        }
        while (count < limit) {
            final long received = counters.value(NodeCounter.PACKETS_ACCEPTED);
            if (inner().poll(handler, 1) == 0) {
                break;
            }
            count++;
            // A poll that only discards packets would not be repeated, so it is never interrupted.
            if (counters.value(NodeCounter.PACKETS_ACCEPTED) > received && random.nextDouble() < probability) {
                polled = count;
                throw new Preemption();
            }
        }
        return count;
    }
}

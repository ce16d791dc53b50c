package io.gossip.core.monitoring.export;

import io.gossip.Gossiper;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/**
 * Asks one node for whoever shows its metrics, once a second at the most however many they read. Holds the node no longer than it
 * asks. Any thread.
 */
public final class Sampler {
    private static final long SPACING_NS = TimeUnit.SECONDS.toNanos(1);

    private final NanoClock clock;
    private Sample last;
    private long lastNs;

    /** @param clock monotonic */
    public Sampler(final NanoClock clock) {
        this.clock = clock;
    }

    /**
     * @param node always the same
     * @return what it said less than a second ago, or says now
     */
    public synchronized Sample read(final Gossiper node) {
        final long nowNs = clock.nanoTime();
        if (last == null || nowNs - lastNs >= SPACING_NS) {
            last = new Sample(node, last);
            lastNs = nowNs;
        }
        return last;
    }
}

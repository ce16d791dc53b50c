package io.gossip.core.monitoring.export;

import io.gossip.Gossiper;
import io.gossip.spi.ModuleReporter;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/** Caches a node's {@link Sample} for one second, so that a scrape reads the node once. Thread-safe; does not retain the node. */
public final class Sampler {
    private static final long MAX_AGE_NS = TimeUnit.SECONDS.toNanos(1);

    private final NanoClock clock;
    private final LeaseSeries leases = new LeaseSeries();
    private Sample last;
    private long lastNs;

    /** Creates a sampler that uses the given monotonic clock. */
    public Sampler(final NanoClock clock) {
        this.clock = clock;
    }

    /** Returns a sample that is less than a second old. Every call must pass the same node. */
    public synchronized Sample read(final Gossiper node) {
        final long nowNs = clock.nanoTime();
        if (last == null || nowNs - lastNs >= MAX_AGE_NS) {
            last = new Sample(node, moduleGauges(node), last);
            lastNs = nowNs;
        }
        return last;
    }

    /** Returns the current gauges of the extensions, without taking a sample. */
    public synchronized List<ModuleReporter.Gauge> moduleGauges(final Gossiper node) {
        return leases.read(node);
    }
}

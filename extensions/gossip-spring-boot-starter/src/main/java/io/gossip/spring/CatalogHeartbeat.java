package io.gossip.spring;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;

/**
 * Publishes a {@link HeartbeatEvent} with a new value whenever the catalog has changed; Spring Cloud Gateway then rebuilds its routes. It
 * polls local memory, because a subscription to the store needs the names of its keys, and those of future services are unknown.
 */
final class CatalogHeartbeat implements SmartLifecycle {
    private static final Duration INTERVAL = Duration.ofMillis(250);

    /** A scan reads the names of all keys. After a slow one, pausing this many times as long limits the cost to about 2% of a core. */
    private static final int PAUSE_FACTOR = 50;

    private static final long MAX_PAUSE_NS = Duration.ofSeconds(5).toNanos();

    private final ServiceCatalog catalog;
    private final ApplicationEventPublisher events;
    private final AtomicLong changes = new AtomicLong();
    private volatile Poller poller;

    CatalogHeartbeat(final ServiceCatalog catalog, final ApplicationEventPublisher events) {
        this.catalog = catalog;
        this.events = events;
    }

    @Override
    public void start() {
        poller = Poller.start("gossip-discovery", INTERVAL, new Scan());
    }

    @Override
    public void stop() {
        final Poller running = poller;
        poller = null;
        if (running != null) {
            running.close();
        }
    }

    @Override
    public boolean isRunning() {
        return poller != null;
    }

    /** Confined to the thread of one poller. */
    private final class Scan implements Runnable {
        private Map<String, List<ServiceInstance>> published;
        private long lastCostNs;
        private long dueNs = System.nanoTime();

        @Override
        public void run() {
            final long startNs = System.nanoTime();
            if (startNs - dueNs < 0) {
                return;
            }
            final Map<String, List<ServiceInstance>> current = catalog.all();
            final long costNs = System.nanoTime() - startNs;
            // One slow scan may be due to class loading or a busy machine; two in a row are due to the store.
            dueNs = startNs + Math.min(MAX_PAUSE_NS, PAUSE_FACTOR * Math.min(costNs, lastCostNs));
            lastCostNs = costNs;
            if (!current.equals(published)) {
                published = current;
                events.publishEvent(new HeartbeatEvent(CatalogHeartbeat.this, changes.incrementAndGet()));
            }
        }
    }
}

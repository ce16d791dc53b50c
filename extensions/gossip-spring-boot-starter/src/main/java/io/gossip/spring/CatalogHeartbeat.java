package io.gossip.spring;

import io.gossip.Subscription;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/** Publishes a {@link HeartbeatEvent} with a new value whenever the catalog has changed; Spring Cloud Gateway then rebuilds its routes. */
final class CatalogHeartbeat implements SmartLifecycle {
    /** Changes within this time share one event, because rebuilding the routes is expensive. */
    private static final long DELAY_MS = 100;

    private final ServiceCatalog catalog;
    private final ApplicationEventPublisher events;
    private final AtomicLong changes = new AtomicLong();
    private volatile Publisher publisher;

    CatalogHeartbeat(final ServiceCatalog catalog, final ApplicationEventPublisher events) {
        this.catalog = catalog;
        this.events = events;
    }

    @Override
    public void start() {
        final Publisher started = new Publisher();
        started.subscriptions = catalog.onChange(started::schedule);
        publisher = started;
    }

    @Override
    public void stop() {
        final Publisher running = publisher;
        publisher = null;
        if (running != null) {
            running.subscriptions.forEach(Subscription::close);
            running.executor.shutdown();
        }
    }

    @Override
    public boolean isRunning() {
        return publisher != null;
    }

    /** Has a thread of its own, because the application's event listeners may block. */
    private final class Publisher {
        private final ScheduledThreadPoolExecutor executor;
        private final AtomicBoolean isScheduled = new AtomicBoolean();
        private List<Subscription> subscriptions = List.of();
        private Map<String, List<ServiceInstance>> published;

        Publisher() {
            final CustomizableThreadFactory threads = new CustomizableThreadFactory("gossip-discovery-");
            threads.setDaemon(true);
            executor = new ScheduledThreadPoolExecutor(1, threads, new ThreadPoolExecutor.DiscardPolicy());
            executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        }

        void schedule() {
            if (!isScheduled.getAndSet(true)) {
                final Future<?> _ = executor.schedule(this::publishIfChanged, DELAY_MS, TimeUnit.MILLISECONDS);
            }
        }

        private void publishIfChanged() {
            isScheduled.set(false);
            try {
                final Map<String, List<ServiceInstance>> current = catalog.all();
                if (!current.equals(published)) {
                    published = current;
                    events.publishEvent(new HeartbeatEvent(CatalogHeartbeat.this, changes.incrementAndGet()));
                }
            } catch (final Throwable e) {
                if (!executor.isShutdown()) {
                    System.getLogger("io.gossip")
                            .log(System.Logger.Level.WARNING, "publishing a HeartbeatEvent failed", e);
                }
            }
        }
    }
}

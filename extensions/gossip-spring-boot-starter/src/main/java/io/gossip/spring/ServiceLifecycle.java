package io.gossip.spring;

import io.gossip.services.Endpoint;
import io.gossip.services.Services;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;

/**
 * Offers the application while it is ready, and drains it when it stops being ready or before its web server shuts down. It is ready when
 * its state is {@link ReadinessState#ACCEPTING_TRAFFIC} and its readiness health group, if it has one, is up. Thread-safe.
 */
final class ServiceLifecycle implements SmartLifecycle, ApplicationListener<AvailabilityChangeEvent<?>> {
    /** The web server starts earlier, at 2,048 below the last phase, and begins to shut down later, at 1,024 below. */
    private static final int PHASE = Integer.MAX_VALUE - 512;

    private static final Duration HEALTH_INTERVAL = Duration.ofSeconds(1);
    private static final Duration WARNING_DELAY = Duration.ofSeconds(10);

    private final Services services;
    private final ApplicationEndpoint application;
    private final BooleanSupplier healthGroup;
    private final Runnable onOffered;
    private final ReentrantLock lock = new ReentrantLock();

    // Guarded by the lock.
    private String service;
    /** Null while stopped, and if there is nothing to offer. */
    private Endpoint endpoint;

    private Poller healthPoller;
    private boolean isAcceptingTraffic;
    private boolean isHealthy;
    private boolean isOffered;
    /** Completes when it is time to warn. The first offer and the stop cancel it. */
    private CompletableFuture<Void> warningTimer = new CompletableFuture<>();

    private volatile CompletableFuture<Void> drained = CompletableFuture.completedFuture(null);
    private volatile boolean isRunning;

    /**
     * @param healthGroup whether the readiness health group is up, may block; null if the application has not configured that group
     * @param onOffered called each time the application has been offered
     */
    ServiceLifecycle(
            final Services services,
            final ApplicationEndpoint application,
            final BooleanSupplier healthGroup,
            final Runnable onOffered) {
        this.services = services;
        this.application = application;
        this.healthGroup = healthGroup;
        this.onOffered = onOffered;
    }

    @Override
    public void start() {
        change(() -> {
            service = application.service();
            endpoint = application.endpoint().orElse(null);
            isHealthy = healthGroup == null;
            if (endpoint != null && healthGroup != null) {
                healthPoller = Poller.start("gossip-readiness", HEALTH_INTERVAL, this::checkHealth);
            }
            warningTimer = new CompletableFuture<Void>()
                    .completeOnTimeout(null, WARNING_DELAY.toNanos(), TimeUnit.NANOSECONDS);
            final Object _ = warningTimer.thenRunAsync(this::warnIfNotOffered);
        });
        isRunning = true;
    }

    private void warnIfNotOffered() {
        lock.lock();
        try {
            if (endpoint != null && !isOffered) {
                final String reason = isAcceptingTraffic
                        ? "the readiness health group is not UP; see /actuator/health/readiness"
                        : "the readiness state is not ACCEPTING_TRAFFIC; if an ApplicationRunner or"
                                + " CommandLineRunner never returns, move its work to another thread";
                System.getLogger("io.gossip")
                        .log(
                                System.Logger.Level.WARNING,
                                "the service is not offered because the application is not ready, service=" + service
                                        + " waited=" + WARNING_DELAY.toSeconds() + "s: " + reason);
            }
        } finally {
            lock.unlock();
        }
    }

    private void checkHealth() {
        final boolean isUp = healthGroup.getAsBoolean();
        change(() -> isHealthy = isUp);
    }

    @Override
    public void onApplicationEvent(final AvailabilityChangeEvent<?> event) {
        if (event.getState() instanceof ReadinessState state) {
            change(() -> isAcceptingTraffic = state == ReadinessState.ACCEPTING_TRAFFIC);
        }
    }

    /** Applies a change of the state, and then offers or drains the application as the new state requires. */
    private void change(final Runnable change) {
        final boolean isNewOffer;
        lock.lock();
        try {
            change.run();
            final boolean isReady = endpoint != null && isAcceptingTraffic && isHealthy;
            isNewOffer = isReady && !isOffered;
            if (isNewOffer) {
                services.offer(service, endpoint);
                warningTimer.cancel(false);
            } else if (!isReady && isOffered) {
                drained = services.drain(service);
            }
            isOffered = isReady;
        } finally {
            lock.unlock();
        }
        if (isNewOffer) {
            onOffered.run();
        }
    }

    /** The web server waits for the drain, which usually began a moment ago, when the closing context refused traffic. */
    @Override
    public void stop(final Runnable callback) {
        isRunning = false;
        change(this::clearOffer);
        final Object _ = drained.whenComplete((mayStop, failure) -> callback.run());
    }

    private void clearOffer() {
        endpoint = null;
        warningTimer.cancel(false);
        if (healthPoller != null) {
            healthPoller.close();
            healthPoller = null;
        }
    }

    @Override
    public void stop() {
        stop(() -> {});
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }
}

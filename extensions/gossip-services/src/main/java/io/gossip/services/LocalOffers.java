package io.gossip.services;

import io.gossip.Batch;
import io.gossip.StoreKey;
import io.gossip.spi.service.ServiceOffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Writes this member's offers, and suspends them from a graceful leave until the next start. Thread-safe: each change of an offer is atomic,
 * also with respect to other objects for the same node.
 */
final class LocalOffers {
    private final ServiceNode node;

    /** The offers that were drained only because the node stopped. */
    private final Map<StoreKey<ServiceOffer>, ServiceOffer> suspended = new ConcurrentHashMap<>();

    private final AtomicLong leaveCount = new AtomicLong();

    LocalOffers(final ServiceNode node) {
        this.node = node;
    }

    void put(final StoreKey<ServiceOffer> key, final ServiceOffer offer) {
        update(batch -> {
            suspended.remove(key);
            batch.put(key, offer);
        });
    }

    void remove(final StoreKey<ServiceOffer> key) {
        update(batch -> {
            suspended.remove(key);
            batch.remove(key);
        });
    }

    /** Drains an offer, and returns false if there is none. */
    boolean tryDrain(final StoreKey<ServiceOffer> key) {
        // An onlooker has no offers, and must not write.
        if (read(key).isEmpty()) {
            return false;
        }
        update(batch -> {
            suspended.remove(key);
            read(key).ifPresent(offer -> batch.put(key, offer.draining()));
        });
        return true;
    }

    /** Arranges for the next start to restore the suspended offers. */
    void onLeave() {
        final long leave = leaveCount.incrementAndGet();
        node.onNextStart(() -> suspended.keySet().forEach(key -> resume(key, leave)));
    }

    /** Drains an offer until the next start, and returns false if there is none or it is drained already. */
    boolean trySuspend(final StoreKey<ServiceOffer> key) {
        final AtomicBoolean isSuspended = new AtomicBoolean();
        update(batch -> read(key).filter(offer -> offer.record().isUp()).ifPresent(offer -> {
            suspended.put(key, offer);
            batch.put(key, offer.draining());
            isSuspended.set(true);
        }));
        return isSuspended.get();
    }

    /** Restores an offer, unless the application has changed it or the node has begun another leave. */
    private void resume(final StoreKey<ServiceOffer> key, final long leave) {
        update(batch -> {
            final ServiceOffer offer = leave == leaveCount.get() ? suspended.remove(key) : null;
            if (offer != null && read(key).equals(Optional.of(offer.draining()))) {
                batch.put(key, offer);
            }
        });
    }

    private Optional<ServiceOffer> read(final StoreKey<ServiceOffer> key) {
        return node.store().value(node.store().nodeId(), key);
    }

    /** A simulated node runs one task at a time, and needs no lock. */
    private void update(final Consumer<Batch> writes) {
        node.support()
                .moduleThreads()
                .ifPresentOrElse(
                        threads -> threads.updateExclusively(writes),
                        () -> node.store().updateSelf(writes));
    }
}

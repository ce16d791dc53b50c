package io.gossip.services;

import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the instances of a service on each run, and calls a listener if they have changed. Thread-safe; calls are serial.
 *
 * @param <T> the form in which the instances are read
 */
final class InstanceWatch<T> implements Runnable {
    private final Supplier<T> instances;
    private final Consumer<? super T> listener;
    private final ReentrantLock lock = new ReentrantLock();
    private @Nullable T last;

    InstanceWatch(final Supplier<T> instances, final Consumer<? super T> listener) {
        this.instances = instances;
        this.listener = listener;
    }

    @Override
    public void run() {
        lock.lock();
        try {
            final T now = instances.get();
            if (!now.equals(last)) {
                last = now;
                listener.accept(now);
            }
        } finally {
            lock.unlock();
        }
    }
}

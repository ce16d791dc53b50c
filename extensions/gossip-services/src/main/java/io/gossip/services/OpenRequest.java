package io.gossip.services;

import java.net.URI;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/** An outstanding request, which counts as load on its instance until it is closed. Thread-safe. */
public final class OpenRequest implements AutoCloseable {
    private final Instance instance;
    private final Map<Instance, Integer> open;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    OpenRequest(final Instance instance, final Map<Instance, Integer> open) {
        this.instance = instance;
        this.open = open;
        open.merge(instance, 1, Integer::sum);
    }

    /** {@return the {@link Instance#uri} to send the request to} */
    public URI uri() {
        return instance.uri();
    }

    /** Ends the request, whether it succeeded or failed. Idempotent. */
    @Override
    public void close() {
        if (isClosed.compareAndSet(false, true)) {
            open.computeIfPresent(instance, (one, count) -> count == 1 ? null : count - 1);
        }
    }
}

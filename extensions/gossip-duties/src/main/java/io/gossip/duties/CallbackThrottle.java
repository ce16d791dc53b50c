package io.gossip.duties;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Limits how fast the number of concurrent callbacks grows. Each callback occupies a thread and may block for ever, so there can be no fixed
 * limit. Instead {@value #BURST} run at once, and while others wait the limit rises by one every 20 ms. Not thread-safe.
 */
final class CallbackThrottle {
    static final int BURST = 16;

    private static final long GROWTH_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final Deque<Callback> waiting = new ArrayDeque<>();
    private int running;
    private int limit = BURST;
    private long growthNs;

    /**
     * A callback that waits for a thread.
     *
     * @param start must lead to one later call of {@link #onFinished}
     * @param isUrgent whether it must start now, regardless of the limit
     */
    record Callback(Runnable start, BooleanSupplier isUrgent) {}

    void submit(final Callback callback, final boolean isFirst, final long nowNs) {
        if (waiting.isEmpty()) {
            limit = Math.max(BURST, running);
            growthNs = nowNs + GROWTH_INTERVAL_NS;
        }
        if (isFirst) {
            waiting.addFirst(callback);
        } else {
            waiting.addLast(callback);
        }
    }

    void onFinished() {
        running--;
    }

    /** Starts the callbacks that may start now. */
    void run(final long nowNs) {
        if (!waiting.isEmpty() && nowNs >= growthNs) {
            limit++;
            growthNs = nowNs + GROWTH_INTERVAL_NS;
        }
        for (int left = waiting.size(); left > 0; left--) {
            final Callback callback = waiting.removeFirst();
            if (running < limit || callback.isUrgent.getAsBoolean()) {
                running++;
                callback.start.run();
            } else {
                waiting.addLast(callback);
            }
        }
    }

    /** Returns when {@link #run} is due, or {@link Long#MAX_VALUE} for never. */
    long dueNs() {
        return waiting.isEmpty() ? Long.MAX_VALUE : growthNs;
    }
}

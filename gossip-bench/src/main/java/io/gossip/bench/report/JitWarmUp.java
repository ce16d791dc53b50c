package io.gossip.bench.report;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Warms code up until the JIT compiler has settled. On a small machine, a running compiler takes as much CPU as the measured code. */
public final class JitWarmUp {
    /** The JVM counts a compilation only when it ends, so a window must be longer than a single compilation. */
    private static final long WINDOW_MS = 2_000;

    private static final long SETTLED_PERCENT = 5;

    private JitWarmUp() {}

    /** {@return the time that this JVM has spent compiling, in milliseconds} */
    public static long compilationMs() {
        return ManagementFactory.getCompilationMXBean().getTotalCompilationTime();
    }

    /**
     * Repeats an operation until the compiler has been almost idle for two seconds.
     *
     * @param operation runs at least once
     * @param compilationMs the total compilation time of the JVM that executes the operation
     * @param limit the time after which the warm-up ends in any case
     */
    public static void run(final Runnable operation, final LongSupplier compilationMs, final Duration limit) {
        final long beginNs = System.nanoTime();
        long windowBeginMs = 0;
        long compiledMs = compilationMs.getAsLong();
        long elapsedMs;
        do {
            operation.run();
            elapsedMs = (System.nanoTime() - beginNs) / 1_000_000;
            if (elapsedMs - windowBeginMs >= WINDOW_MS) {
                final long beforeMs = compiledMs;
                compiledMs = compilationMs.getAsLong();
                if (100 * (compiledMs - beforeMs) < SETTLED_PERCENT * (elapsedMs - windowBeginMs)) {
                    return;
                }
                windowBeginMs = elapsedMs;
            }
        } while (elapsedMs < limit.toMillis());
    }
}

package io.gossip.core.shell.system;

import io.gossip.core.callback.ListenerKind;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a pool whose threads are all busy gets another one.
 *
 * <ol>
 *   <li>A task first waits for 1 ms, because most listeners return sooner than a thread starts.
 *   <li>Up to {@value #PROMPT_THREADS} threads, that is the only delay.
 *   <li>Beyond that, a pool of n threads grows once in n&sup2;/16 ms, so that its size follows the cube root of a backlog's duration.
 *   <li>If no task has finished for n ms, the threads are probably blocked, and the pool grows once in 1 ms.
 *   <li>A pool of futures also grows once in 1 ms while a task has waited for 50 ms, because the delay adds to a request's timeout.
 *       This ends at {@value #MAX_FAST_THREADS} threads, because more of them do not help tasks that compete for a lock or a processor.
 * </ol>
 *
 * Not thread-safe.
 */
final class GrowthPolicy {
    static final int PROMPT_THREADS = 16;
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final int MAX_FAST_THREADS = 1_024;
    private static final long MAX_FUTURE_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final boolean completesFutures;
    private long lastGrowthNs;
    private long lastFinishNs;

    GrowthPolicy(final ListenerKind kind, final long nowNs) {
        completesFutures = kind == ListenerKind.FUTURE;
        lastGrowthNs = nowNs;
        lastFinishNs = nowNs;
    }

    void onGrowth(final long nowNs) {
        lastGrowthNs = nowNs;
    }

    void onTaskFinished(final long nowNs) {
        lastFinishNs = nowNs;
    }

    /**
     * Returns the time until the next thread is due, which is 0 or less if it is due now.
     *
     * @param queuedNs when the oldest waiting task was queued
     */
    long delayNs(final int threads, final long queuedNs, final long nowNs) {
        if (threads == 0) {
            return 0;
        }
        final long graceNs = STEP_NS - (nowNs - queuedNs);
        if (threads < PROMPT_THREADS) {
            return graceNs;
        }
        final long sinceGrowthNs = nowNs - lastGrowthNs;
        final long gradualNs = STEP_NS * threads * threads / PROMPT_THREADS - sinceGrowthNs;
        final long blockedNs = STEP_NS * threads - (nowNs - lastFinishNs);
        final long overdueNs = completesFutures && threads < MAX_FAST_THREADS
                ? MAX_FUTURE_WAIT_NS - (nowNs - queuedNs)
                : Long.MAX_VALUE;
        final long fastNs = Math.max(Math.min(blockedNs, overdueNs), STEP_NS - sinceGrowthNs);
        return Math.max(graceNs, Math.min(gradualNs, fastNs));
    }
}

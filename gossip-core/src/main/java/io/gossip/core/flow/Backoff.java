package io.gossip.core.flow;

/**
 * Lowers a rate below the configured one, for links that cannot carry it. Once a second, the rate falls if most round trips
 * were late, and rises again if most were on time. Not thread-safe.
 */
final class Backoff {
    /** How the rate changes in one step. */
    enum Policy {
        /** Halves what was sent, or doubles the rate. A link between regions can be orders of magnitude narrower. */
        EXPONENTIAL,
        /** Additive increase and multiplicative decrease, which converges to equal rates on all members. */
        AIMD
    }

    /** Long enough for acknowledgements to show the effect of the previous step. */
    private static final long STEP_NS = 1_000_000_000L;

    /** A smaller majority of late round trips may be due to one slow peer, or to packet loss. */
    private static final int MIN_LATE_MAJORITY = 3;

    /** Late steps before AIMD begins. The queues of an initial burst drain in that time. */
    private static final int TOLERATED_STEPS = 3;

    /** After this many steps without a late round trip the congestion is over, and the exponential policy quadruples the rate. */
    private static final int FAST_RECOVERY_STEPS = 2;

    private final long minRate;
    private final long maxRate;
    private final Policy policy;
    private long rate;
    private boolean isStarted;
    private long steppedNs;
    private long sentBytes;
    private int lateMajority;
    private int lateSteps;
    private int timelySteps;
    private boolean wasAnyLate;

    Backoff(final long minRate, final long maxRate, final Policy policy) {
        this.minRate = minRate;
        this.maxRate = maxRate;
        this.policy = policy;
        this.rate = maxRate;
    }

    void onSent(final int length) {
        sentBytes += length;
    }

    void onSample(final boolean isLate, final long nowNs) {
        if (!isStarted) {
            isStarted = true;
            steppedNs = nowNs;
        }

        lateMajority += isLate ? 1 : -1;
        wasAnyLate |= isLate;
        final boolean isInconclusive = !isActive() && lateMajority > 0 && lateMajority < MIN_LATE_MAJORITY;
        if (nowNs - steppedNs < STEP_NS || isInconclusive) {
            return;
        }
        lateSteps = lateMajority > 0 ? lateSteps + 1 : 0;
        timelySteps = wasAnyLate ? 0 : timelySteps + 1;
        wasAnyLate = false;
        if (lateMajority < 0) {
            final long factor = timelySteps >= FAST_RECOVERY_STEPS ? 4 : 2;
            rate = Math.min(maxRate, policy == Policy.AIMD ? rate + maxRate / 16 : factor * rate);
        } else if (lateMajority > 0 && policy == Policy.EXPONENTIAL) {
            rate = Math.max(minRate, Math.min(rate, (long) (sentBytes * 1e9 / (nowNs - steppedNs))) / 2);
        } else if (lateSteps > (isActive() ? 0 : TOLERATED_STEPS)) {
            rate = Math.max(minRate, rate / 4 * 3);
        }
        steppedNs = nowNs;
        sentBytes = 0;
        lateMajority = 0;
    }

    boolean isActive() {
        return rate < maxRate;
    }

    /** Returns whether most round trips of the current or the previous step were late. */
    boolean isMostlyLate() {
        return lateSteps > 0 || lateMajority >= MIN_LATE_MAJORITY;
    }

    long rate() {
        return rate;
    }
}

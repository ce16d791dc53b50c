package io.gossip.core.messenger.unicast;

import io.gossip.MessageLimits;
import io.gossip.core.flow.TokenBucket;

/**
 * Limits the send rate of direct messages, queries and responses. Protocol thread only.
 *
 * <p>By default each {@link TrafficClass} has its own token bucket. If the application has set a rate, both classes are charged to one bucket.
 * Leases may then overdraw it at a fraction of that rate, and the application's messages wait until the debt is paid. The total rate thus
 * holds, and neither class can starve the other.
 *
 * <p>The application's copies, polls, receipts and pings are its <i>repetitions</i>. They may use whatever the first transmissions
 * leave. While the bucket is nearly empty, the long ones get at most half of the rate, and the short ones get a sixteenth, ahead of the
 * waiting letters. A loss is thus repaired during an overload, and the repetitions cannot keep an overload going.
 */
final class UnicastBudget {
    /** Enough for about 8,000 locks and unlocks per second with three voters. */
    static final long LEASE_BYTES_PER_SECOND = 8_192_000;

    private static final int OVERDRAFT_RATE_DIVISOR = 4;
    private static final int OVERDRAFT_BURST_DIVISOR = 16;

    private static final int LONG_RATE_DIVISOR = 2;
    private static final int SHORT_RATE_DIVISOR = 16;
    private static final int SHORT_BURST_DIVISOR = 64;
    private static final int SCARCE_LEVEL_DIVISOR = 8;

    private final TokenBucket longRepetitions;
    private final TokenBucket shortRepetitions;
    private final long scarceLevel;
    private final boolean isShared;
    private final TokenBucket messages;
    /** Limits all lease traffic, or only its overdraft if the rate is shared. */
    private final TokenBucket leases;

    UnicastBudget(final MessageLimits limits) {
        final long rate = limits.bytesPerSecond();
        this.isShared = limits.isRateSharedWithLeases();
        this.messages = new TokenBucket(rate, rate);
        this.longRepetitions = new TokenBucket(rate / LONG_RATE_DIVISOR, rate);
        this.shortRepetitions = new TokenBucket(rate / SHORT_RATE_DIVISOR, rate / SHORT_BURST_DIVISOR);
        this.scarceLevel = rate / SCARCE_LEVEL_DIVISOR;
        this.leases = isShared
                ? new TokenBucket(rate / OVERDRAFT_RATE_DIVISOR, rate / OVERDRAFT_BURST_DIVISOR)
                : new TokenBucket(LEASE_BYTES_PER_SECOND, LEASE_BYTES_PER_SECOND);
    }

    /** Returns whether a letter of the class may be sent now. */
    boolean hasRoom(final TrafficClass traffic, final long nowNs) {
        messages.refill(nowNs);
        leases.refill(nowNs);
        if (traffic == TrafficClass.APPLICATION) {
            return messages.tokens() > 0;
        }
        return leases.tokens() > 0 || (isShared && messages.tokens() > 0);
    }

    /** Charges a letter for which {@link #hasRoom} has just returned true. */
    void charge(final TrafficClass traffic, final int length) {
        if (traffic == TrafficClass.LEASE && (!isShared || messages.tokens() <= 0)) {
            leases.charge(length);
        }
        if (traffic == TrafficClass.APPLICATION || isShared) {
            messages.charge(length);
        }
    }

    /** Returns whether {@code bytesPerSecond} is what limits the class. */
    boolean isLimitedBySetting(final TrafficClass traffic) {
        return isShared || traffic == TrafficClass.APPLICATION;
    }

    /** Returns whether a repetition may be sent now. */
    boolean mayRepeat(final boolean isLong, final long nowNs) {
        messages.refill(nowNs);
        longRepetitions.refill(nowNs);
        shortRepetitions.refill(nowNs);
        return !isScarce()
                || (isLong ? longRepetitions.tokens() > 0 && messages.tokens() > 0 : shortRepetitions.tokens() > 0);
    }

    private boolean isScarce() {
        return messages.tokens() <= scarceLevel;
    }

    /** Charges a repetition after a call of {@link #mayRepeat}. */
    void chargeRepetition(final boolean isLong, final int length) {
        if (isScarce()) {
            (isLong ? longRepetitions : shortRepetitions).charge(length);
        }
        messages.charge(length);
    }
}

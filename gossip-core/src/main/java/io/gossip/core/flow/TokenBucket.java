package io.gossip.core.flow;

/**
 * A token bucket with one token per byte. A sender may overdraw the bucket while any token is left, so the bytes sent in an
 * interval never exceed the rate times the interval, plus the capacity, plus one send. A caller that sends while the bucket
 * is in debt adds that overdraft to the bound. Not thread-safe.
 */
public final class TokenBucket {
    private static final long NS_PER_SECOND = 1_000_000_000;

    private long bytesPerSecond;
    private long capacity;
    private long tokens;
    private long refilledNs;

    /** The accrued fraction of the next token, in billionths, so that frequent refills lose nothing at a low rate. */
    private long remainder;

    /** Deferred charges, which are paid from tokens that would overflow. */
    private long debt;

    private boolean isStarted;

    /**
     * Creates a full bucket.
     *
     * @param bytesPerSecond the refill rate, 1 to 2^33
     * @param capacity the largest burst in bytes, at least 1
     */
    public TokenBucket(final long bytesPerSecond, final long capacity) {
        this.bytesPerSecond = bytesPerSecond;
        this.capacity = capacity;
        this.tokens = capacity;
    }

    /** Adds the tokens that have accrued since the previous call. Time must not go backwards. */
    public void refill(final long nowNs) {
        final long elapsedNs = isStarted ? nowNs - refilledNs : 0;
        isStarted = true;
        refilledNs = nowNs;
        final long missing = capacity - tokens + debt;
        // Capped at the time that fills the bucket, so that the product cannot overflow.
        final long seconds = Math.min(elapsedNs / NS_PER_SECOND, missing / bytesPerSecond + 1);
        final long fraction = elapsedNs % NS_PER_SECOND * bytesPerSecond + remainder;
        final long accrued = seconds * bytesPerSecond + fraction / NS_PER_SECOND;
        remainder = accrued < missing ? fraction % NS_PER_SECOND : 0;
        final long added = Math.min(capacity - tokens, accrued);
        tokens += added;
        debt -= Math.min(debt, accrued - added);
    }

    /** Changes rate and capacity. A bucket that grows keeps its fill ratio, because traffic classes reserve fractions of it. */
    void resize(final long newRate, final long newCapacity) {
        bytesPerSecond = newRate;
        tokens = tokens > 0 && newCapacity > capacity
                ? (long) ((double) tokens / capacity * newCapacity)
                : Math.min(tokens, newCapacity);
        capacity = newCapacity;
    }

    /** {@return the available tokens, negative when the bucket is overdrawn} */
    public long tokens() {
        return tokens;
    }

    long capacity() {
        return capacity;
    }

    /** Takes tokens for bytes that were sent. */
    public void charge(final int bytes) {
        tokens -= bytes;
    }

    /** Charges bytes without shortening the current burst. At most one second's worth of tokens is deferred. */
    public void chargeLater(final int bytes) {
        debt += bytes;
        if (debt > bytesPerSecond) {
            tokens -= debt - bytesPerSecond;
            debt = bytesPerSecond;
        }
    }
}

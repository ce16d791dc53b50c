package io.gossip.core.messenger.unicast;

import io.gossip.core.flow.TokenBucket;

/**
 * Limits the copies that are sent without evidence of a loss to a tenth of the letters plus a small rate, as the retry budgets of gRPC
 * and Finagle do. It follows the traffic, so it also protects a link that is narrower than {@code bytesPerSecond}. Not thread-safe.
 */
final class RetryCredit {
    /** A shorter letter counts as this long, because its copy can prompt a response that fills a datagram. */
    private static final int MIN_LENGTH = 1_024;

    private static final int LETTERS_PER_COPY = 10;
    private static final int BYTES_PER_SECOND = 10 * MIN_LENGTH;
    private static final int CAPACITY = 32 * MIN_LENGTH;

    private final TokenBucket allowance = new TokenBucket(BYTES_PER_SECOND, CAPACITY);
    private int earned;

    void onFirstTransmission(final int length) {
        earned = Math.min(CAPACITY, earned + Math.max(MIN_LENGTH, length) / LETTERS_PER_COPY);
    }

    /** Returns the cost of a copy that has arrived before its original. */
    void onUsefulCopy(final int length) {
        earned = Math.min(CAPACITY, earned + length);
    }

    boolean trySpend(final int length, final long nowNs) {
        final int cost = Math.max(MIN_LENGTH, length);
        allowance.refill(nowNs);
        if (earned >= cost) {
            earned -= cost;
        } else if (allowance.tokens() > 0) {
            allowance.charge(cost);
        } else {
            return false;
        }
        return true;
    }
}

package io.gossip.core.seal;

import io.gossip.NodeAddress;
import io.gossip.core.flow.TokenBucket;
import io.gossip.spi.address.IpLiteral;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits the rate of challenges to unknown addresses, so that replayed packets cannot use this node for a reflection attack.
 *
 * <p>Half of the budget is reserved for light users. A network within its share may use the whole reserve, and an address within its
 * share may use half of it. A flood from one address or network therefore does not lock out the others. Addresses are mapped to
 * token buckets by a secret hash that changes every second. Not thread-safe.
 */
final class HandshakeRateLimiter {
    private static final int BUCKET_BITS = 6;
    /** The share of one address or network is the total rate divided by this number. */
    private static final int SHARE_DIVISOR = 16;

    private static final int RESERVE_DIVISOR = 2;
    /** Matches the retry interval of a joining node, so that a retry is hashed differently. */
    private static final long REHASH_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private static final int IPV4_PREFIX = 3;
    private static final int IPV6_PREFIX = 6;

    private final TokenBucket total;
    private final TokenBucket[] networkBuckets;
    private final TokenBucket[] addressBuckets;
    private final long reserve;
    private final LongSupplier entropy;
    private long factor;
    private long factorEndNs;

    /**
     * Creates a limiter.
     *
     * @param bytesPerSecond the total rate, which is also the burst size
     * @param entropy an unpredictable source for the hash
     */
    HandshakeRateLimiter(final long bytesPerSecond, final LongSupplier entropy) {
        this.total = new TokenBucket(bytesPerSecond, bytesPerSecond);
        this.reserve = bytesPerSecond / RESERVE_DIVISOR;
        this.entropy = entropy;
        final long share = Math.max(1, bytesPerSecond / SHARE_DIVISOR);
        this.networkBuckets = buckets(share);
        this.addressBuckets = buckets(share);
    }

    private static TokenBucket[] buckets(final long share) {
        final TokenBucket[] buckets = new TokenBucket[1 << BUCKET_BITS];
        for (int i = 0; i < buckets.length; i++) {
            buckets[i] = new TokenBucket(share, share);
        }
        return buckets;
    }

    /** Returns whether a challenge may be sent to the destination now. */
    boolean allows(final NodeAddress destination, final long nowNs) {
        total.refill(nowNs);
        if (factor == 0 || nowNs >= factorEndNs) {
            factor = entropy.getAsLong() | 1;
            factorEndNs = nowNs + REHASH_INTERVAL_NS;
        }
        final byte[] address = bytesOf(destination);
        if (networkOf(address, nowNs).tokens() > 0) {
            return total.tokens() > 0;
        }
        return total.tokens()
                > (bucketOf(addressBuckets, address, address.length, nowNs).tokens() > 0 ? reserve / 2 : reserve);
    }

    /** Charges the bytes that were sent to the destination. */
    void charge(final NodeAddress destination, final int bytes, final long nowNs) {
        total.charge(bytes);
        final byte[] address = bytesOf(destination);
        charge(networkOf(address, nowNs), bytes);
        charge(bucketOf(addressBuckets, address, address.length, nowNs), bytes);
    }

    /** Does not charge an empty bucket, because the debt would penalise other addresses that hash to it. */
    private static void charge(final TokenBucket bucket, final int bytes) {
        if (bucket.tokens() > 0) {
            bucket.charge(bytes);
        }
    }

    private static byte[] bytesOf(final NodeAddress address) {
        final byte[] literal = IpLiteral.bytesOrNull(address.host());
        return literal == null ? address.host().getBytes(StandardCharsets.UTF_8) : literal;
    }

    /** Returns the bucket of the address's /24 network for IPv4, or of its /48 network otherwise. */
    private TokenBucket networkOf(final byte[] address, final long nowNs) {
        final int prefix = Math.min(address.length, address.length == 4 ? IPV4_PREFIX : IPV6_PREFIX);
        return bucketOf(networkBuckets, address, prefix, nowNs);
    }

    private TokenBucket bucketOf(
            final TokenBucket[] buckets, final byte[] address, final int prefix, final long nowNs) {
        long hash = prefix;
        for (int i = 0; i < prefix; i++) {
            hash = (hash + address[i]) * factor;
        }
        final TokenBucket bucket = buckets[(int) (hash >>> (Long.SIZE - BUCKET_BITS))];
        bucket.refill(nowNs);
        return bucket;
    }
}

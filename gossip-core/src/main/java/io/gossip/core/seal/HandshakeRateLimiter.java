package io.gossip.core.seal;

import io.gossip.NodeAddress;
import io.gossip.core.flow.TokenBucket;
import io.gossip.spi.address.IpLiteral;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * What may be sent to addresses where nobody is known. Half of it is kept for those that take little: a half of that for addresses, and all of it
 * for whole networks. So a flood from one address keeps nobody out who comes from another, and a flood from all addresses of a network nobody
 * from elsewhere. Addresses share some buckets: nobody can tell which, and each time it is others. One thread.
 */
final class HandshakeRateLimiter {
    private static final int BUCKET_BITS = 6;
    /** What a bucket may take before it is one of many takers. */
    private static final int SHARE = 16;

    private static final int KEPT = 2;
    /** Newcomers try again after as long. */
    private static final long SHUFFLE_NS = TimeUnit.SECONDS.toNanos(1);

    private static final int IPV4_PREFIX = 3;
    private static final int IPV6_PREFIX = 6;

    private final TokenBucket all;
    private final TokenBucket[] ofNetworks;
    private final TokenBucket[] ofAddresses;
    private final long kept;
    private final LongSupplier entropy;
    private long factor;
    private long factorEndNs;

    /**
     * @param bytesPerSecond to all together; as much is saved up
     * @param entropy numbers that nobody can guess
     */
    HandshakeRateLimiter(final long bytesPerSecond, final LongSupplier entropy) {
        this.all = new TokenBucket(bytesPerSecond, bytesPerSecond);
        this.kept = bytesPerSecond / KEPT;
        this.entropy = entropy;
        final long share = Math.max(1, bytesPerSecond / SHARE);
        this.ofNetworks = buckets(share);
        this.ofAddresses = buckets(share);
    }

    private static TokenBucket[] buckets(final long share) {
        final TokenBucket[] buckets = new TokenBucket[1 << BUCKET_BITS];
        for (int i = 0; i < buckets.length; i++) {
            buckets[i] = new TokenBucket(share, share);
        }
        return buckets;
    }

    /** @return whether something may be sent there now */
    boolean allows(final NodeAddress destination, final long nowNs) {
        all.refill(nowNs);
        if (factor == 0 || nowNs >= factorEndNs) {
            factor = entropy.getAsLong() | 1;
            factorEndNs = nowNs + SHUFFLE_NS;
        }
        final byte[] address = bytesOf(destination);
        if (networkOf(address, nowNs).tokens() > 0) {
            return all.tokens() > 0;
        }
        return all.tokens()
                > (bucketOf(ofAddresses, address, address.length, nowNs).tokens() > 0 ? kept / 2 : kept);
    }

    /** So much was sent there. */
    void charge(final NodeAddress destination, final int bytes, final long nowNs) {
        all.charge(bytes);
        final byte[] address = bytesOf(destination);
        charge(networkOf(address, nowNs), bytes);
        charge(bucketOf(ofAddresses, address, address.length, nowNs), bytes);
    }

    /** It makes no debts: others of the same bucket would pay them. */
    private static void charge(final TokenBucket bucket, final int bytes) {
        if (bucket.tokens() > 0) {
            bucket.charge(bytes);
        }
    }

    private static byte[] bytesOf(final NodeAddress address) {
        final byte[] literal = IpLiteral.bytesOrNull(address.host());
        return literal == null ? address.host().getBytes(StandardCharsets.UTF_8) : literal;
    }

    /** The first 24 bits of an IPv4 address, the first 48 of others. */
    private TokenBucket networkOf(final byte[] address, final long nowNs) {
        final int prefix = Math.min(address.length, address.length == 4 ? IPV4_PREFIX : IPV6_PREFIX);
        return bucketOf(ofNetworks, address, prefix, nowNs);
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

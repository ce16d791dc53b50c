package io.gossip.core.seal;

import io.gossip.GossipException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Derives independent keys from one secret, using HKDF with SHA-256 and no salt (RFC 5869). */
final class Hkdf {
    private static final String HMAC = "HmacSHA256";
    private static final int HASH_LENGTH = 32;

    private Hkdf() {}

    /**
     * Derives a key.
     *
     * @param secret the input keying material
     * @param purpose the RFC's {@code info} string, which must differ for each use
     * @param length the length of the result, 1 to 8,160 bytes
     */
    static byte[] derive(final byte[] secret, final String purpose, final int length) {
        try {
            final Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(new byte[HASH_LENGTH], HMAC));
            mac.init(new SecretKeySpec(mac.doFinal(secret), HMAC));
            final byte[] info = purpose.getBytes(StandardCharsets.UTF_8);
            final byte[] derived = new byte[length];
            byte[] block = new byte[0];
            for (int at = 0, number = 1; at < length; at += HASH_LENGTH, number++) {
                mac.update(block);
                mac.update(info);
                block = mac.doFinal(new byte[] {(byte) number});
                System.arraycopy(block, 0, derived, at, Math.min(HASH_LENGTH, length - at));
            }
            Arrays.fill(block, (byte) 0);
            return derived;
        } catch (final GeneralSecurityException e) {
            throw new GossipException("no security provider of this JVM supports the algorithm, algorithm=" + HMAC, e);
        }
    }
}

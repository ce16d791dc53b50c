package io.gossip.memberlist.wire;

import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts payloads in memberlist's format: {@code version (1 byte), nonce (12), ciphertext, tag (16)}. Version 0 applies PKCS #7
 * padding, and version 1 none. Not thread-safe.
 */
final class AesGcm {
    static final int NONCE_LENGTH = 12;
    static final int PADDED = 0;
    static final int PLAIN = 1;

    private static final int TAG_LENGTH = 16;
    private static final int BLOCK_LENGTH = 16;
    private static final int HEAD_LENGTH = 1 + NONCE_LENGTH;

    private final Cipher cipher;

    AesGcm() {
        try {
            cipher = Cipher.getInstance("AES/GCM/NoPadding");
        } catch (final GeneralSecurityException e) {
            throw new IllegalStateException("no security provider of this JVM supports AES-GCM", e);
        }
    }

    /** Returns the encrypted length of a plaintext of the given length. */
    static int sealedLength(final int version, final int length) {
        final int padding = version == PADDED ? BLOCK_LENGTH - length % BLOCK_LENGTH : 0;
        return HEAD_LENGTH + length + padding + TAG_LENGTH;
    }

    /**
     * Encrypts a payload.
     *
     * @param version {@link #PADDED} or {@link #PLAIN}
     * @param nonce a value that is never reused with this key
     * @param authenticated the associated data
     */
    byte[] encrypt(
            final Bytes key, final int version, final byte[] nonce, final byte[] plain, final byte[] authenticated) {
        final byte[] out = new byte[sealedLength(version, plain.length)];
        out[0] = (byte) version;
        System.arraycopy(nonce, 0, out, 1, NONCE_LENGTH);
        final int paddedLength = out.length - HEAD_LENGTH - TAG_LENGTH;
        final byte[] padded = Arrays.copyOf(plain, paddedLength);
        Arrays.fill(padded, plain.length, paddedLength, (byte) (paddedLength - plain.length));
        try {
            begin(Cipher.ENCRYPT_MODE, key, nonce, 0, authenticated);
            cipher.doFinal(padded, 0, paddedLength, out, HEAD_LENGTH);
            return out;
        } catch (final GeneralSecurityException e) {
            throw new IllegalStateException("cannot encrypt, keyLength=" + key.length(), e);
        }
    }

    private void begin(final int mode, final Bytes key, final byte[] nonce, final int from, final byte[] authenticated)
            throws GeneralSecurityException {
        final GCMParameterSpec parameters = new GCMParameterSpec(TAG_LENGTH * Byte.SIZE, nonce, from, NONCE_LENGTH);
        cipher.init(mode, new SecretKeySpec(key.array(), "AES"), parameters);
        cipher.updateAAD(authenticated);
    }

    /** Returns the plaintext, or null if no key of the ring authenticates the payload. */
    byte[] decryptOrNull(
            final SwimKeyRing ring, final byte[] bytes, final int from, final int end, final byte[] authenticated) {
        if (end - from < HEAD_LENGTH + TAG_LENGTH || (bytes[from] != PADDED && bytes[from] != PLAIN)) {
            return null;
        }
        for (final Bytes key : ring.keys()) {
            try {
                begin(Cipher.DECRYPT_MODE, key, bytes, from + 1, authenticated);
                final byte[] plain = cipher.doFinal(bytes, from + HEAD_LENGTH, end - from - HEAD_LENGTH);
                return bytes[from] == PADDED ? unpadOrNull(plain) : plain;
            } catch (final AEADBadTagException anotherKeyMayFit) {
                // Try the next key.
            } catch (final GeneralSecurityException e) {
                throw new IllegalStateException("cannot decrypt, keyLength=" + key.length(), e);
            }
        }
        return null;
    }

    private static byte[] unpadOrNull(final byte[] padded) {
        final int padding = padded.length == 0 ? 0 : padded[padded.length - 1];
        return padding < 1 || padding > BLOCK_LENGTH || padding > padded.length
                ? null
                : Arrays.copyOf(padded, padded.length - padding);
    }
}

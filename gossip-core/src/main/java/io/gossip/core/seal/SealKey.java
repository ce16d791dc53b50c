package io.gossip.core.seal;

import io.gossip.InvalidValueException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.zip.CRC32C;

/**
 * A secret that the nodes of a cluster share. Only {@link #text} reveals it; {@link #toString} returns the id, which is derived by a
 * one-way function. Immutable.
 */
public final class SealKey {
    /** The prefix of a key's text form. The digit identifies the cipher. */
    public static final String PREFIX = "gossip1:";
    /** Random bytes in a key. */
    public static final int SECRET_LENGTH = 32;

    private static final int TEXT_LENGTH = 48;
    private static final int SIV_KEY_LENGTH = 64;

    private final byte[] secret;
    private final int id;

    /** Creates a key from a copy of {@value #SECRET_LENGTH} random bytes. */
    public SealKey(final byte[] secret) {
        if (secret.length != SECRET_LENGTH) {
            throw new InvalidValueException("a key has " + SECRET_LENGTH + " bytes, length=" + secret.length);
        }
        this.secret = secret.clone();
        final int derived =
                buffer(Hkdf.derive(secret, "gossip id", Integer.BYTES)).getInt();
        // 0 is reserved for unencrypted packets.
        this.id = derived == 0 ? 1 : derived;
    }

    /**
     * Parses the result of {@link #text}.
     *
     * @throws InvalidValueException if the text is not a key. The message never contains the text
     */
    public static SealKey parse(final String text) {
        if (!text.startsWith(PREFIX)) {
            throw new InvalidValueException("not a gossip key, it does not begin with " + PREFIX);
        }
        final int length = text.length() - PREFIX.length();
        if (length != TEXT_LENGTH) {
            throw new InvalidValueException("not a gossip key, it has " + length + " characters after " + PREFIX
                    + " and should have " + TEXT_LENGTH + ": copy all of it");
        }
        final byte[] bytes = decoded(text.substring(PREFIX.length()));
        if (bytes.length != SECRET_LENGTH + Integer.BYTES) {
            throw new InvalidValueException("not a gossip key, it has an invalid character: copy it as it was printed");
        }
        final byte[] secret = new byte[SECRET_LENGTH];
        final ByteBuffer read = buffer(bytes).get(secret);
        if (read.getInt() != checksum(secret)) {
            throw new InvalidValueException("not a gossip key, its checksum is wrong: copy it as it was printed");
        }
        return new SealKey(secret);
    }

    /** Returns an empty array for invalid Base64. The decoder's exception is dropped, because it quotes a character of the key. */
    private static byte[] decoded(final String text) {
        try {
            return Base64.getUrlDecoder().decode(text);
        } catch (final IllegalArgumentException e) {
            return new byte[0];
        }
    }

    /** Returns the secret in text form. It permits reading and forging all traffic that the key protects. */
    public String text() {
        final byte[] bytes = Arrays.copyOf(secret, SECRET_LENGTH + Integer.BYTES);
        buffer(bytes).putInt(SECRET_LENGTH, checksum(secret));
        return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** Returns the id by which packets refer to this key, never 0. */
    public int id() {
        return id;
    }

    /** Returns a new cipher for this key. */
    AesSiv cipher() {
        return new AesSiv(Hkdf.derive(secret, "gossip siv", SIV_KEY_LENGTH));
    }

    private static int checksum(final byte[] secret) {
        final CRC32C checksum = new CRC32C();
        checksum.update(secret);
        return (int) checksum.getValue();
    }

    private static ByteBuffer buffer(final byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof final SealKey that && MessageDigest.isEqual(secret, that.secret);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(secret);
    }

    /** Returns the formatted id. */
    @Override
    public String toString() {
        return KeyId.text(id);
    }
}

package io.gossip.core.seal;

import io.gossip.InvalidValueException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.zip.CRC32C;

/**
 * The secret that the nodes of a cluster share. Nothing but {@link #text} shows it: it prints as its id, which follows from it and
 * tells nothing of it. Immutable.
 */
public final class SealKey {
    /** What each begins with in text; the digit names the cipher. */
    public static final String PREFIX = "gossip1:";
    /** Random bytes in a key. */
    public static final int SECRET_LENGTH = 32;

    private static final int TEXT_LENGTH = 48;
    private static final int SIV_KEY_LENGTH = 64;

    private final byte[] secret;
    private final int id;

    /** @param secret {@value #SECRET_LENGTH} random bytes, copied */
    public SealKey(final byte[] secret) {
        if (secret.length != SECRET_LENGTH) {
            throw new InvalidValueException("a key has " + SECRET_LENGTH + " bytes, length=" + secret.length);
        }
        this.secret = secret.clone();
        final int derived =
                buffer(Hkdf.derive(secret, "gossip id", Integer.BYTES)).getInt();
        // 0 stands for packets without an envelope.
        this.id = derived == 0 ? 1 : derived;
    }

    /**
     * The inverse of {@link #text}.
     *
     * @throws InvalidValueException when it is none; the message says what is wrong, and shows nothing of it
     */
    public static SealKey parse(final String text) {
        if (!text.startsWith(PREFIX)) {
            throw new InvalidValueException("not a gossip key, it does not begin with " + PREFIX);
        }
        final int length = text.length() - PREFIX.length();
        if (length != TEXT_LENGTH) {
            throw new InvalidValueException("not a gossip key, it has " + length + " characters behind " + PREFIX
                    + " and should have " + TEXT_LENGTH + ": copy all of it");
        }
        final byte[] bytes = decoded(text.substring(PREFIX.length()));
        if (bytes.length != SECRET_LENGTH + Integer.BYTES) {
            throw new InvalidValueException(
                    "not a gossip key, it has a character that no key has: copy it as it was printed");
        }
        final byte[] secret = new byte[SECRET_LENGTH];
        final ByteBuffer read = buffer(bytes).get(secret);
        if (read.getInt() != checksum(secret)) {
            throw new InvalidValueException("not a gossip key, its checksum is wrong: copy it as it was printed");
        }
        return new SealKey(secret);
    }

    /** @return nothing, or too little, when a character is none of a key; an exception with a cause would show it */
    private static byte[] decoded(final String text) {
        try {
            return Base64.getUrlDecoder().decode(text);
        } catch (final IllegalArgumentException e) {
            return new byte[0];
        }
    }

    /** @return the key itself: whoever reads it can read and write all that it protects */
    public String text() {
        final byte[] bytes = Arrays.copyOf(secret, SECRET_LENGTH + Integer.BYTES);
        buffer(bytes).putInt(SECRET_LENGTH, checksum(secret));
        return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** @return what packets name it by; never 0 */
    public int id() {
        return id;
    }

    /** @return a cipher under this key, for one thread */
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

    /** The id, as people are told it. */
    @Override
    public String toString() {
        return KeyId.text(id);
    }
}

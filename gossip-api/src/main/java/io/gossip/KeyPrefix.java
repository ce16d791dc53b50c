package io.gossip;

import io.gossip.spi.Arguments;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;

/**
 * A family of keys whose names start with the same text and whose values share a codec, such as one key for each user or job. Two
 * prefixes are equal if their texts are. Immutable.
 *
 * @param <T> the type of the values
 * @see GossipStore#entries
 * @see Gossiper#subscribeToPrefix
 */
public final class KeyPrefix<T> {
    private final String text;
    private final byte[] utf8;
    private final ValueCodec<T> codec;

    private KeyPrefix(final String text, final ValueCodec<T> codec) {
        this.text = Checks.utf8OrEmpty(text, StoreKey.MAX_LENGTH, "prefix");
        this.utf8 = text.getBytes(StandardCharsets.UTF_8);
        this.codec = Arguments.notNull(codec, "codec");
    }

    /**
     * {@return a typed prefix}
     *
     * @param prefix the start of the names; the empty text matches all keys, including those of this library's modules
     * @param codec the codec of the values
     * @param <T> the type of the values
     * @throws InvalidValueException if an argument is null, or no {@link StoreKey} can start with the prefix
     */
    public static <T> KeyPrefix<T> of(final String prefix, final ValueCodec<T> codec) {
        return new KeyPrefix<>(prefix, codec);
    }

    /** {@return a prefix of keys whose values are text, as for {@link StoreKey#utf8}} */
    public static KeyPrefix<String> utf8(final String prefix) {
        return of(prefix, ValueCodec.utf8());
    }

    /** {@return a prefix of keys whose values are 64-bit integers, as for {@link StoreKey#int64}} */
    public static KeyPrefix<Long> int64(final String prefix) {
        return of(prefix, ValueCodec.int64());
    }

    /** {@return a prefix of keys whose values are bytes, as for {@link StoreKey#bytes}} */
    public static KeyPrefix<byte[]> bytes(final String prefix) {
        return of(prefix, ValueCodec.bytes());
    }

    /** {@return the text with which the names start} */
    public String text() {
        return text;
    }

    /** {@return the codec of the values} */
    public ValueCodec<T> codec() {
        return codec;
    }

    /**
     * {@return the key whose name is this prefix followed by a suffix}
     *
     * @param suffix the rest of the name
     * @throws InvalidValueException if the suffix is null, or the whole name is not a valid key
     */
    public StoreKey<T> key(final String suffix) {
        return StoreKey.of(text + Arguments.notNull(suffix, "suffix"), codec);
    }

    /**
     * Tests a name without allocating.
     *
     * @param buffer holds the name in UTF-8
     * @param offset where the name starts
     * @param length the length of the name in bytes
     * @return whether the name starts with this prefix
     * @throws InvalidValueException if the buffer is null or the range is outside it
     */
    public boolean matches(final DirectBuffer buffer, final int offset, final int length) {
        PlainCodecs.checkPlace(buffer, offset, length);
        if (length < utf8.length) {
            return false;
        }
        for (int i = 0; i < utf8.length; i++) {
            if (buffer.getByte(offset + i) != utf8[i]) {
                return false;
            }
        }
        return true;
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof KeyPrefix<?> that && text.equals(that.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}

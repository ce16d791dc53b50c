package io.gossip;

import io.gossip.spi.Arguments;

/**
 * An event type: a name with the codec of its payloads. The name has 1 to {@value #MAX_LENGTH} bytes of UTF-8 and no control characters.
 * Topics with the same name are equal. Immutable; create one for each topic and reuse it.
 *
 * @param <T> the payload type
 */
public final class Topic<T> {
    /** The maximum length of a name, in bytes of UTF-8. */
    public static final int MAX_LENGTH = 64;

    private final String name;
    private final byte[] utf8;
    private final ValueCodec<T> codec;

    private Topic(final String name, final byte[] utf8, final ValueCodec<T> codec) {
        this.name = name;
        this.utf8 = utf8;
        this.codec = codec;
    }

    /**
     * {@return a topic}
     *
     * @param name the name
     * @param codec the payload codec
     * @param <T> the payload type
     * @throws InvalidValueException if an argument is null, or the name is empty, is too long, or contains control characters or unpaired
     *     surrogates
     */
    public static <T> Topic<T> of(final String name, final ValueCodec<T> codec) {
        return new Topic<>(name, Checks.utf8(name, MAX_LENGTH, "topic"), Arguments.notNull(codec, "codec"));
    }

    /**
     * {@return a topic of strings, encoded as by {@link StoreKey#utf8}}
     *
     * @param name the name
     * @throws InvalidValueException if the name is not valid
     */
    public static Topic<String> utf8(final String name) {
        return of(name, PlainCodecs.UTF_8);
    }

    /**
     * {@return a topic of numbers, encoded as by {@link StoreKey#int64}}
     *
     * @param name the name
     * @throws InvalidValueException if the name is not valid
     */
    public static Topic<Long> int64(final String name) {
        return of(name, PlainCodecs.INT64);
    }

    /**
     * {@return a topic of byte arrays}
     *
     * @param name the name
     * @throws InvalidValueException if the name is not valid
     */
    public static Topic<byte[]> bytes(final String name) {
        return of(name, PlainCodecs.BYTES);
    }

    /** {@return its name} */
    public String name() {
        return name;
    }

    /** {@return the payload codec} */
    public ValueCodec<T> codec() {
        return codec;
    }

    /** {@return a fresh copy of the UTF-8 form of the name} */
    public byte[] toUtf8() {
        return utf8.clone();
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof Topic<?> that && name.equals(that.name);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public String toString() {
        return name;
    }
}

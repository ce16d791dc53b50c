package io.gossip;

import io.gossip.spi.Arguments;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Name of a value with the codec of its type: 1 to {@value #MAX_LENGTH} bytes of UTF-8 without control characters. Two
 * keys are equal when their names are: the codec is this process's view of the bytes, not part of the identity.
 * Immutable; make one per key and keep it. Other types than text, integers and bytes come by the codecs of {@link
 * ValueCodec}: {@code StoreKey.of("load", ValueCodec.float64())}.
 *
 * @param <T> type of the value
 */
public final class StoreKey<T> {
    /** Longest key in bytes of UTF-8. */
    public static final int MAX_LENGTH = 255;

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());

    private final String name;
    private final byte[] utf8;
    private final ValueCodec<T> codec;

    private StoreKey(final String name, final byte[] utf8, final ValueCodec<T> codec) {
        this.name = name;
        this.utf8 = utf8;
        this.codec = codec;
    }

    /**
     * {@return the typed key}
     *
     * @param name the key
     * @param codec how values are encoded
     * @param <T> type of the value
     * @throws InvalidValueException when an argument is null, or the name empty, over-long, or with control characters or unpaired
     *     surrogates
     */
    public static <T> StoreKey<T> of(final String name, final ValueCodec<T> codec) {
        return new StoreKey<>(name, Checks.utf8(name, MAX_LENGTH, "key"), Arguments.notNull(codec, "codec"));
    }

    /**
     * {@return a key whose values are text in UTF-8, the empty text among them; text with unpaired surrogates is refused, malformed
     * bytes of a peer are a decode error}
     *
     * @param name the key
     * @throws InvalidValueException when the name is no valid key
     */
    public static StoreKey<String> utf8(final String name) {
        return of(name, PlainCodecs.UTF_8);
    }

    /**
     * {@return a key whose values are signed 64-bit integers, 8 bytes little endian; any other length is a decode error}
     *
     * @param name the key
     * @throws InvalidValueException when the name is no valid key
     */
    public static StoreKey<Long> int64(final String name) {
        return of(name, PlainCodecs.INT64);
    }

    /**
     * {@return a key whose values are bytes as they are; arrays are copied on the way in and out}
     *
     * @param name the key
     * @throws InvalidValueException when the name is no valid key
     */
    public static StoreKey<byte[]> bytes(final String name) {
        return of(name, PlainCodecs.BYTES);
    }

    /** {@return its name} */
    public String name() {
        return name;
    }

    /** {@return how its values are encoded} */
    public ValueCodec<T> codec() {
        return codec;
    }

    /**
     * Reads a value that was found under this key, in {@link GossipStore#read} for instance.
     *
     * @param owner whose it is, for the error
     * @param buffer holds it
     * @param offset where it begins
     * @param length its bytes
     * @return the value, never null
     * @throws CodecException when the bytes are no such value; it names the key and the owner, and says what to do
     * @throws InvalidValueException when an argument is null, or the place outside of the buffer
     */
    public T decode(final NodeId owner, final DirectBuffer buffer, final int offset, final int length) {
        return decodeOrReuse(owner, buffer, offset, length, null);
    }

    /**
     * Does the same as {@link #decode}, but into an existing object if the codec {@linkplain ValueCodec#decodeUsing supports that}.
     *
     * @param owner the owner of the value, for the error message
     * @param buffer holds the value
     * @param offset where it starts
     * @param length its length in bytes
     * @param reused an object that may be overwritten and returned
     * @return the value, never null
     * @throws CodecException if the bytes are no such value
     * @throws InvalidValueException if an argument is null or the range is outside the buffer
     */
    public T decodeUsing(
            final NodeId owner, final DirectBuffer buffer, final int offset, final int length, final T reused) {
        return decodeOrReuse(owner, buffer, offset, length, Arguments.notNull(reused, "reused"));
    }

    private T decodeOrReuse(
            final NodeId owner, final DirectBuffer buffer, final int offset, final int length, final T reusedOrNull) {
        Arguments.notNull(owner, "owner");
        PlainCodecs.checkPlace(buffer, offset, length);
        final T value;
        try {
            value = reusedOrNull == null
                    ? codec.decode(buffer, offset, length)
                    : codec.decodeUsing(buffer, offset, length, reusedOrNull);
        } catch (final Throwable e) {
            throw undecodable(owner, length, e.getMessage() == null ? e.toString() : e.getMessage(), e);
        }
        if (value == null) {
            throw undecodable(owner, length, "the codec returned null", null);
        }
        return value;
    }

    private CodecException undecodable(
            final NodeId owner, final int length, final String reason, final Throwable cause) {
        return new CodecException(
                "value does not decode, key=" + name + " nodeId=" + owner + " length=" + length + " reason='"
                        + Checks.shown(reason) + "': read this key with the codec that its owner uses",
                cause);
    }

    /** {@return length of the name in bytes of UTF-8, not in characters, 1 to {@value #MAX_LENGTH}} */
    public int length() {
        return utf8.length;
    }

    /**
     * {@return the byte there; reading byte by byte allocates nothing}
     *
     * @param index place in the UTF-8 form of the name, 0 to {@code length() - 1}
     * @throws InvalidValueException when there is no such place
     */
    public byte byteAt(final int index) {
        if (index < 0 || index >= utf8.length) {
            Arguments.inRange(index, 0, utf8.length - 1, "index");
        }
        return utf8[index];
    }

    /**
     * Returns eight bytes of the name at once, for hashing and comparing without allocating.
     *
     * @param index the first of these bytes in the UTF-8 form of the name, 0 to {@code length() - 8}
     * @return the bytes in the byte order of the platform
     * @throws InvalidValueException if the name does not have all of these bytes
     */
    public long longAt(final int index) {
        if (index < 0 || index > utf8.length - Long.BYTES) {
            throw new InvalidValueException("the name has no 8 bytes there, index=" + index + " length=" + utf8.length);
        }
        return (long) LONGS.get(utf8, index);
    }

    /**
     * Writes the UTF-8 form of the name; allocates nothing.
     *
     * @param buffer takes {@link #length} bytes
     * @param index where
     * @throws InvalidValueException when the buffer is null
     * @throws IndexOutOfBoundsException when they do not fit
     */
    public void putUtf8(final MutableDirectBuffer buffer, final int index) {
        Arguments.notNull(buffer, "buffer").putBytes(index, utf8);
    }

    /** {@return a fresh copy of the UTF-8 form of the name} */
    public byte[] toUtf8() {
        return utf8.clone();
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof StoreKey<?> that && name.equals(that.name);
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

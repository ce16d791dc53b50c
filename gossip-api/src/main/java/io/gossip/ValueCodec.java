package io.gossip;

import io.gossip.spi.Arguments;
import java.time.Instant;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Turns values into bytes and back. Implementations are stateless or thread-safe: any thread may read and write. The
 * bytes should not depend on the platform; other nodes decode them. Those that most programs need are here, for
 * {@link StoreKey#of keys} and {@link Topic#of topics} alike.
 *
 * @param <T> type of the value
 */
public interface ValueCodec<T> {
    /** {@return text in UTF-8, as in {@link StoreKey#utf8}} */
    static ValueCodec<String> utf8() {
        return PlainCodecs.UTF_8;
    }

    /** {@return signed 64-bit integers, as in {@link StoreKey#int64}} */
    static ValueCodec<Long> int64() {
        return PlainCodecs.INT64;
    }

    /** {@return bytes as they are, as in {@link StoreKey#bytes}} */
    static ValueCodec<byte[]> bytes() {
        return PlainCodecs.BYTES;
    }

    /** {@return 64-bit floating-point numbers (IEEE 754), 8 bytes little endian; infinities and NaN come back as they are} */
    static ValueCodec<Double> float64() {
        return PlainCodecs.FLOAT64;
    }

    /** {@return one byte, 0 or 1} */
    static ValueCodec<Boolean> bool() {
        return PlainCodecs.BOOL;
    }

    /** {@return times in ISO 8601, for example {@code 2030-01-31T12:00:00.5Z}, to the nanosecond} */
    static ValueCodec<Instant> instant() {
        return text(Instant::toString, Instant::parse);
    }

    /**
     * Constants of an enumeration by their names, so that their order may change. A node without a constant that others write
     * cannot read it: introduce it everywhere first.
     *
     * @param type the enumeration
     * @param <E> the same
     * @return a codec of its constants
     * @throws InvalidValueException when it is null
     */
    static <E extends Enum<E>> ValueCodec<E> ofEnum(final Class<E> type) {
        Arguments.notNull(type, "type");
        return text(Enum::name, name -> Enum.valueOf(type, name));
    }

    /**
     * Values by way of text, which any library may make: {@code text(UUID::toString, UUID::fromString)}, or JSON by Jackson,
     * {@code text(mapper::writeValueAsString, json -> mapper.readValue(json, Job.class))}.
     *
     * @param write makes the text, once for each write, event or message. If a codec of yours delegates to this one, it is called
     *     twice, and must return the same text
     * @param read makes the value again; the text may come from a node of another version
     * @param <T> type of the value
     * @return a codec whose bytes are that text in UTF-8
     * @throws InvalidValueException when an argument is null
     */
    static <T> ValueCodec<T> text(
            final Conversion<? super T, String> write, final Conversion<String, ? extends T> read) {
        return new TextCodec<>(Arguments.notNull(write, "write"), Arguments.notNull(read, "read"));
    }

    /**
     * Creates a codec from a serializer that works with byte arrays, such as Protobuf: {@code binary(Job::toByteArray, Job::parseFrom)}.
     * Any thread may call the conversions.
     *
     * @param write makes the bytes, once for each write, event or message. They are copied. If a codec of yours delegates to this one, it
     *     is called twice, and must return the same bytes
     * @param read makes the value again from an array that it may keep; the bytes may come from a node of another version
     * @param <T> type of the value
     * @return a codec that stores exactly those bytes
     * @throws InvalidValueException if an argument is null
     */
    static <T> ValueCodec<T> binary(
            final Conversion<? super T, byte[]> write, final Conversion<byte[], ? extends T> read) {
        return new BinaryCodec<>(Arguments.notNull(write, "write"), Arguments.notNull(read, "read"));
    }

    /**
     * One direction of {@link #text} or {@link #binary}. An exception becomes the error of that value.
     *
     * @param <A> what it takes
     * @param <B> what it gives, never null
     */
    @FunctionalInterface
    interface Conversion<A, B> {
        /**
         * {@return the same in its other form}
         *
         * @param value not null
         * @throws Exception when it has none
         */
        B convert(A value) throws Exception;
    }

    /**
     * {@return exact number of bytes {@link #encode} will write}
     *
     * @param value not null
     */
    int encodedLength(T value);

    /**
     * Writes a value as bytes.
     *
     * @param value not null
     * @param buffer where to write
     * @param offset where to begin; {@link #encodedLength} bytes are free there
     */
    void encode(T value, MutableDirectBuffer buffer, int offset);

    /**
     * {@return the value, never null}
     *
     * @param buffer bytes of a peer: not to be trusted, valid only during the call
     * @param offset where the value begins
     * @param length its bytes
     * @throws RuntimeException when the bytes are no such value; the caller reports it as a decode error of that entry
     */
    T decode(DirectBuffer buffer, int offset, int length);

    /**
     * Decodes into an existing object, for {@link ValueHandle#getUsing}. A codec of a mutable type overrides this to avoid
     * allocating. By default it returns the result of {@link #decode}.
     *
     * @param buffer bytes of a peer: not to be trusted, valid only during the call
     * @param offset where the value begins
     * @param length its bytes
     * @param reused an object that may be overwritten and returned
     * @return the value, never null
     * @throws RuntimeException if the bytes are no such value
     */
    default T decodeUsing(final DirectBuffer buffer, final int offset, final int length, final T reused) {
        Arguments.notNull(reused, "reused");
        return decode(buffer, offset, length);
    }
}

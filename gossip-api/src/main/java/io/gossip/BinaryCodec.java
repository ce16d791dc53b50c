package io.gossip;

import io.gossip.spi.Arguments;
import io.gossip.spi.annotation.Internal;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Implements {@link ValueCodec#binary}. The library encodes the result of {@link #toBytes} instead of the value, because a mutable value
 * can change between {@link #encodedLength} and {@link #encode}.
 *
 * @hidden
 */
@Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that @hidden applies to types
public final class BinaryCodec<T> implements ValueCodec<T> {
    private final Conversion<? super T, byte[]> write;
    private final Conversion<byte[], ? extends T> read;

    BinaryCodec(final Conversion<? super T, byte[]> write, final Conversion<byte[], ? extends T> read) {
        this.write = write;
        this.read = read;
    }

    @Override
    public int encodedLength(final T value) {
        return toBytes(value).length;
    }

    @Override
    public void encode(final T value, final MutableDirectBuffer buffer, final int offset) {
        PlainCodecs.BYTES.encode(toBytes(value), buffer, offset);
    }

    /** Converts a value to its bytes. */
    public byte[] toBytes(final T value) {
        final String type = Arguments.notNull(value, "value").getClass().getName();
        final byte[] bytes;
        try {
            bytes = write.convert(value);
        } catch (final Exception e) {
            throw new InvalidValueException("the value cannot be converted to bytes, type=" + type, e);
        }
        if (bytes == null) {
            throw new InvalidValueException("the value cannot be converted to bytes, type=" + type + " bytes=null");
        }
        return bytes;
    }

    @Override
    public T decode(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = PlainCodecs.BYTES.decode(buffer, offset, length);
        final T value;
        try {
            value = read.convert(bytes);
        } catch (final Exception | StackOverflowError e) { // A peer can send arbitrarily nested data.
            throw new CodecException("the bytes cannot be parsed, length=" + length, e);
        }
        if (value == null) {
            throw new CodecException("the bytes were read as null, length=" + length);
        }
        return value;
    }
}

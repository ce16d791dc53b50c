package io.gossip;

import io.gossip.spi.Arguments;
import io.gossip.spi.annotation.Internal;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Implements {@link ValueCodec#text}: encodes values as UTF-8 strings. The library encodes the result of {@link #toText} instead of the
 * value, because a mutable value can change between {@link #encodedLength} and {@link #encode}.
 *
 * @hidden
 */
@Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that @hidden applies to types
public final class TextCodec<T> implements ValueCodec<T> {
    private final Conversion<? super T, String> write;
    private final Conversion<String, ? extends T> read;

    TextCodec(final Conversion<? super T, String> write, final Conversion<String, ? extends T> read) {
        this.write = write;
        this.read = read;
    }

    @Override
    public int encodedLength(final T value) {
        return PlainCodecs.UTF_8.encodedLength(toText(value));
    }

    @Override
    public void encode(final T value, final MutableDirectBuffer buffer, final int offset) {
        PlainCodecs.UTF_8.encode(toText(value), buffer, offset);
    }

    /** Converts a value to its text. */
    public String toText(final T value) {
        final String type = Arguments.notNull(value, "value").getClass().getName();
        final String text;
        try {
            text = write.convert(value);
        } catch (final Exception e) {
            throw new InvalidValueException("the value cannot be converted to text, type=" + type, e);
        }
        if (text == null) {
            throw new InvalidValueException("the value cannot be converted to text, type=" + type + " text=null");
        }
        return text;
    }

    @Override
    public T decode(final DirectBuffer buffer, final int offset, final int length) {
        final String text = PlainCodecs.UTF_8.decode(buffer, offset, length);
        final T value;
        try {
            value = read.convert(text);
        } catch (final Exception | StackOverflowError e) { // A peer can send arbitrarily nested text.
            throw new CodecException("the text cannot be parsed, text='" + Checks.shown(text) + "'", e);
        }
        if (value == null) {
            throw new CodecException("text was read as null, text='" + Checks.shown(text) + "'");
        }
        return value;
    }
}

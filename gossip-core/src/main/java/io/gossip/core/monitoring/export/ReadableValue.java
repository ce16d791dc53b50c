package io.gossip.core.monitoring.export;

import io.gossip.spi.Arguments;
import io.gossip.spi.PlainText;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Formats a value of unknown type for people. The store does not record types, so this has to guess. */
public final class ReadableValue {
    /** The magnitudes at which eight bytes are plausibly a {@code float64}. As an {@code int64}, they have 19 digits. */
    private static final double MIN_FLOAT = 1e-9;

    private static final double MAX_FLOAT = 1e15;
    private static final char ESCAPE = 0x1B;

    private ReadableValue() {}

    /** Returns text with its non-printing characters escaped, or binary data in hexadecimal, followed by its number if it has 8 bytes. */
    public static String of(final byte[] value) {
        return format(value, false);
    }

    /** Like {@link #of}, but begins with the more plausible number, for a column that may be truncated. */
    public static String numberFirst(final byte[] value) {
        return format(value, true);
    }

    private static String format(final byte[] value, final boolean isNumberFirst) {
        final String text = textOrNull(Arguments.notNull(value, "value"));
        if (text != null) {
            return PlainText.of(text);
        }
        final String hex = "0x" + HexFormat.of().formatHex(value);
        if (value.length != Long.BYTES) {
            return hex;
        }
        final long whole = ByteBuffer.wrap(value).order(ByteOrder.LITTLE_ENDIAN).getLong();
        final double fraction = Double.longBitsToDouble(whole);
        final boolean isFloat = Math.abs(fraction) >= MIN_FLOAT && Math.abs(fraction) <= MAX_FLOAT;
        if (isNumberFirst) {
            return (isFloat ? Double.toString(fraction) : Long.toString(whole)) + " (" + hex + ")";
        }
        return hex + " (" + whole + (isFloat ? " or " + fraction : "") + ")";
    }

    /** Small numbers are valid UTF-8, but they contain control characters that text does not. */
    private static String textOrNull(final byte[] value) {
        for (final byte each : value) {
            if (each >= 0 && each < ' ' && each != '\t' && each != '\n' && each != '\r' && each != ESCAPE) {
                return null;
            }
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(value))
                    .toString();
        } catch (final CharacterCodingException e) {
            return null;
        }
    }
}

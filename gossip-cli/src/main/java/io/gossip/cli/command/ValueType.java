package io.gossip.cli.command;

import io.gossip.CodecException;
import io.gossip.InvalidValueException;
import io.gossip.ValueCodec;
import io.gossip.core.monitoring.export.Json;
import io.gossip.spi.NioBuffer;
import io.gossip.spi.PlainText;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The values of {@code --type}, each named after the {@link ValueCodec} that it uses. */
enum ValueType {
    UTF8(ValueCodec.utf8(), "text"),
    INT64(ValueCodec.int64(), "a whole number of 64 bits, such as 42"),
    FLOAT64(ValueCodec.float64(), "a number such as 0.75 or 1e-3"),
    BOOL(ValueCodec.bool(), "true or false"),
    BYTES(ValueCodec.bytes(), "pairs of hexadecimal digits, such as 0x2a00");

    static final String NAMES = "utf8, int64, float64, bool, or bytes in hexadecimal";

    /** {@link Double#parseDouble} alone would also accept {@code 5d} and {@code 5f}. */
    private static final Pattern DECIMAL =
            Pattern.compile("[+-]?(([0-9]+\\.?[0-9]*|\\.[0-9]+)([eE][+-]?[0-9]+)?|Infinity)|NaN");

    @SuppressWarnings("ImmutableEnumChecker") // Codecs are stateless.
    private final ValueCodec<?> codec;

    private final String syntax;

    ValueType(final ValueCodec<?> codec, final String syntax) {
        this.codec = codec;
        this.syntax = syntax;
    }

    /** @throws InvalidValueException if there is no type with that name */
    static ValueType parse(final String name) {
        return Arrays.stream(values())
                .filter(type -> type.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> new InvalidValueException(
                        "no such type, type='" + name + "' present=" + Arrays.toString(values())));
    }

    /** @throws InvalidValueException if the text is no value of this type */
    byte[] encode(final String text) {
        try {
            return switch (this) {
                case UTF8 -> encode(ValueCodec.utf8(), text);
                case INT64 -> encode(ValueCodec.int64(), Long.parseLong(text));
                case FLOAT64 -> encode(ValueCodec.float64(), decimal(text));
                case BOOL -> encode(ValueCodec.bool(), truth(text));
                case BYTES -> HexFormat.of().parseHex(text.replaceFirst("^0[xX]", ""));
            };
        } catch (final IllegalArgumentException e) {
            throw new InvalidValueException("must be " + syntax + ", value='" + text + "' type=" + this, e);
        }
    }

    private static <T> byte[] encode(final ValueCodec<T> codec, final T value) {
        final byte[] bytes = new byte[codec.encodedLength(value)];
        codec.encode(value, NioBuffer.wrapping(bytes), 0);
        return bytes;
    }

    private static double decimal(final String text) {
        final double value = Double.parseDouble(text);
        if (!DECIMAL.matcher(text).matches() || Double.isInfinite(value) != text.endsWith("Infinity")) {
            throw new IllegalArgumentException();
        }
        return value;
    }

    private static boolean truth(final String text) {
        if (!text.equalsIgnoreCase("true") && !text.equalsIgnoreCase("false")) {
            throw new IllegalArgumentException();
        }
        return text.equalsIgnoreCase("true");
    }

    /** Returns whether the bytes are a value of this type. */
    boolean accepts(final byte[] value) {
        return decode(value).isPresent();
    }

    /** Formats a value. Bytes that are not of this type are given in hexadecimal. */
    String text(final byte[] value) {
        return decode(value)
                .filter(decoded -> this != BYTES)
                .map(decoded -> PlainText.of(decoded.toString()))
                .orElseGet(() -> "0x" + HexFormat.of().formatHex(value));
    }

    /** Adds the field {@code value} with the JSON type that fits, or else the field {@code hex}. */
    Json put(final Json json, final byte[] value) {
        final Object decoded = decode(value).orElse(value);
        if (decoded instanceof final Long whole) {
            return json.put("value", whole.longValue());
        }
        if (decoded instanceof final Boolean truth) {
            return json.put("value", truth.booleanValue());
        }
        if (decoded instanceof final Double number && Double.isFinite(number)) {
            return json.put("value", number.doubleValue());
        }
        // JSON has no NaN and no infinities, so they are text.
        return decoded instanceof byte[]
                ? json.put("hex", HexFormat.of().formatHex(value))
                : json.put("value", decoded.toString());
    }

    private Optional<Object> decode(final byte[] value) {
        try {
            return Optional.of(codec.decode(NioBuffer.wrapping(value), 0, value.length));
        } catch (final CodecException e) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

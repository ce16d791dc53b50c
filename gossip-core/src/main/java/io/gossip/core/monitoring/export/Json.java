package io.gossip.core.monitoring.export;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Writes one JSON value (RFC 8259) as one line of ASCII-safe text: members in the order they were put, control characters
 * and everything that a terminal or a line-based reader could stumble over escaped. One thread.
 */
public final class Json {
    /** Replaces an unpaired surrogate, for which strict parsers reject the whole document. */
    private static final int REPLACEMENT = 0xFFFD;

    private final StringBuilder out = new StringBuilder();

    private Json() {}

    /** @return an object to put members into */
    public static Json object() {
        final Json json = new Json();
        json.out.append('{');
        return json;
    }

    /** Appends a member of text. */
    public Json put(final String name, final String value) {
        name(name);
        quote(value);
        return this;
    }

    /** Appends a member that is a number. */
    public Json put(final String name, final long value) {
        name(name);
        out.append(value);
        return this;
    }

    /**
     * Appends a member that is a number.
     *
     * @param value finite, for JSON knows no other
     */
    public Json put(final String name, final double value) {
        if (!Double.isFinite(value)) {
            throw new IllegalArgumentException("not finite, " + name + "=" + value);
        }
        name(name);
        out.append(value);
        return this;
    }

    /** Appends a member that is true or false. */
    public Json put(final String name, final boolean value) {
        name(name);
        out.append(value);
        return this;
    }

    /** Appends what a node has written: a member {@code value} where that is UTF-8, else {@code hex}. */
    public Json putValue(final byte[] value) {
        try {
            return put(
                    "value",
                    StandardCharsets.UTF_8
                            .newDecoder()
                            .decode(ByteBuffer.wrap(value))
                            .toString());
        } catch (final CharacterCodingException e) {
            return put("hex", HexFormat.of().formatHex(value));
        }
    }

    /** Appends a member that is null. */
    public Json putNull(final String name) {
        name(name);
        out.append("null");
        return this;
    }

    /** Appends a member that is an object; the given one must not be used again. */
    public Json put(final String name, final Json value) {
        name(name);
        out.append(value);
        return this;
    }

    /** Appends a member that is a list of objects. */
    public Json put(final String name, final Iterable<Json> values) {
        return list(name, values, out::append);
    }

    /** Appends a member that is a list of texts. */
    public Json putTexts(final String name, final Iterable<String> values) {
        return list(name, values, this::quote);
    }

    /** Appends a member that is a list of whole numbers. */
    public Json putWholes(final String name, final Iterable<Long> values) {
        return list(name, values, out::append);
    }

    /** Appends a member that is an object of numbers, sorted by name. */
    public Json putNumbers(final String name, final Map<String, Long> values) {
        final Json numbers = object();
        new TreeMap<>(values).forEach(numbers::put);
        return put(name, numbers);
    }

    private <T> Json list(final String name, final Iterable<T> values, final Consumer<T> write) {
        name(name);
        out.append('[');
        String separator = "";
        for (final T value : values) {
            out.append(separator);
            write.accept(value);
            separator = ",";
        }
        out.append(']');
        return this;
    }

    private void name(final String name) {
        if (out.length() > 1) {
            out.append(',');
        }
        quote(name);
        out.append(':');
    }

    private void quote(final String text) {
        out.append('"');
        for (int i = 0; i < text.length(); i++) {
            final char c = text.charAt(i);
            if (c == '"' || c == '\\') {
                out.append('\\').append(c);
            } else if (c >= ' ' && c < 0x7F) {
                out.append(c);
            } else {
                out.append(String.format("\\u%04x", isUnpairedSurrogate(text, i) ? REPLACEMENT : (int) c));
            }
        }
        out.append('"');
    }

    private static boolean isUnpairedSurrogate(final String text, final int index) {
        return Character.isSurrogate(text.charAt(index))
                && Character.isBmpCodePoint(text.codePointAt(index))
                && Character.isBmpCodePoint(text.codePointBefore(index + 1));
    }

    /** The value as text, without a line end. */
    @Override
    public String toString() {
        return out + "}";
    }
}

package io.gossip.memberlist.gob;

import io.gossip.memberlist.wire.Bytes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * Converts Go values to store values. Text becomes UTF-8, an integer 8 little-endian bytes, and a boolean one byte. Byte slices are
 * unchanged, and all other types become JSON.
 */
public final class GoValues {
    private GoValues() {}

    /** Converts a value of a {@link GoRecord}. */
    public static byte[] toBytes(final Object value) {
        if (value instanceof final String text) {
            return text.getBytes(StandardCharsets.UTF_8);
        }
        if (value instanceof final Long number) {
            return ByteBuffer.allocate(Long.BYTES)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .putLong(number)
                    .array();
        }
        if (value instanceof final Boolean bool) {
            return new byte[] {(byte) (bool ? 1 : 0)};
        }
        if (value instanceof final Bytes bytes) {
            return bytes.toArray();
        }
        final StringBuilder json = new StringBuilder();
        write(value, json);
        return json.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static void write(final Object value, final StringBuilder json) {
        if (value instanceof final Map<?, ?> map) {
            String separator = "{";
            for (final Map.Entry<?, ?> entry : map.entrySet()) {
                json.append(separator);
                quote(String.valueOf(entry.getKey()), json);
                write(entry.getValue(), json.append(':'));
                separator = ",";
            }
            json.append(map.isEmpty() ? "{}" : "}");
        } else if (value instanceof final List<?> list) {
            String separator = "[";
            for (final Object element : list) {
                write(element, json.append(separator));
                separator = ",";
            }
            json.append(list.isEmpty() ? "[]" : "]");
        } else if (value instanceof Long || value instanceof Boolean || isFinite(value)) {
            json.append(value);
        } else {
            quote(String.valueOf(value), json);
        }
    }

    private static boolean isFinite(final Object value) {
        return value instanceof final Double number && Double.isFinite(number);
    }

    private static void quote(final String text, final StringBuilder json) {
        json.append('"');
        for (int i = 0; i < text.length(); i++) {
            final char c = text.charAt(i);
            if (c < ' ') {
                json.append(String.format("\\u%04x", (int) c));
            } else {
                json.append(c == '"' || c == '\\' ? "\\" : "").append(c);
            }
        }
        json.append('"');
    }
}

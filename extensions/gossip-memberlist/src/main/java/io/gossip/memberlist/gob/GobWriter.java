package io.gossip.memberlist.gob;

import io.gossip.memberlist.wire.Bytes;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.SortedMap;

/**
 * Encodes values in Go's {@code encoding/gob} format: variable-length integers, structs with field deltas, and type definitions
 * before their first use.
 */
final class GobWriter {
    static final int BOOL = 1;
    static final int INT = 2;
    static final int UINT = 3;
    static final int FLOAT = 4;
    static final int BYTES = 5;
    static final int STRING = 6;
    static final int COMPLEX = 7;
    static final int INTERFACE = 8;

    /** Seconds from the year 1 to 1970. */
    static final long EPOCH_SECONDS = 62_135_596_800L;

    static final int TIME_LENGTH = 15;

    /** The indexes of the fields of a type definition, of which exactly one is set. */
    private static final int STRUCT_DEFINITION = 2;

    private static final int MAP_DEFINITION = 3;
    private static final int OPAQUE_DEFINITION = 4;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    /** Writes an unsigned integer: one byte below 128, or else the negated byte count followed by the bytes. */
    GobWriter uint(final long value) {
        if (value >= 0 && value < 0x80) {
            out.write((int) value);
            return this;
        }
        final int length = Long.BYTES - Long.numberOfLeadingZeros(value) / Byte.SIZE;
        out.write(-length);
        for (int shift = (length - 1) * Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            out.write((int) (value >>> shift));
        }
        return this;
    }

    /** Writes a signed integer, with the sign in the lowest bit. */
    GobWriter integer(final long value) {
        return uint(value < 0 ? ~value << 1 | 1 : value << 1);
    }

    GobWriter text(final String value) {
        return bytes(value.getBytes(StandardCharsets.UTF_8));
    }

    GobWriter bytes(final byte[] value) {
        return uint(value.length).append(value);
    }

    GobWriter append(final byte[] value) {
        out.write(value, 0, value.length);
        return this;
    }

    GobWriter time(final Instant value) {
        final ByteBuffer time = ByteBuffer.allocate(TIME_LENGTH).put((byte) 1);
        time.putLong(value.getEpochSecond() + EPOCH_SECONDS).putInt(value.getNano());
        return bytes(time.array());
    }

    byte[] toArray() {
        return out.toByteArray();
    }

    Bytes toBytes() {
        return Bytes.of(out.toByteArray());
    }

    /** Appends the content of another writer, prefixed by its length. */
    GobWriter message(final GobWriter content) {
        return bytes(content.toArray());
    }

    /** Defines a struct from an ordered map of field names to type ids. */
    GobWriter defineStruct(final int id, final String name, final Map<String, Integer> fields) {
        final GobWriter definition = definition(id, name, STRUCT_DEFINITION);
        definition.uint(1).uint(fields.size());
        fields.forEach((field, type) ->
                definition.uint(1).text(field).uint(1).integer(type).uint(0));
        return message(definition.uint(0).uint(0));
    }

    GobWriter defineMap(final int id, final String name, final int key, final int element) {
        final GobWriter definition = definition(id, name, MAP_DEFINITION);
        return message(
                definition.uint(1).integer(key).uint(1).integer(element).uint(0).uint(0));
    }

    /** Defines a type with a custom encoding. */
    GobWriter defineOpaque(final int id, final String name) {
        return message(definition(id, name, OPAQUE_DEFINITION).uint(0).uint(0));
    }

    private static GobWriter definition(final int id, final String name, final int kind) {
        final GobWriter definition = new GobWriter().integer(-id).uint(kind + 1).uint(1);
        if (name.isEmpty()) {
            return definition.uint(2).integer(id).uint(0);
        }
        return definition.uint(1).text(name).uint(1).integer(id).uint(0);
    }

    /** Writes a map of interface values, each with its type name, type id and length. */
    GobWriter values(final SortedMap<String, Object> values) {
        uint(values.size());
        values.forEach((key, value) -> text(key).any(value));
        return this;
    }

    private void any(final Object value) {
        final GobWriter single = new GobWriter().uint(0);
        switch (value) {
            case String text -> text("string").integer(STRING).message(single.text(text));
            case Long number -> text("int").integer(INT).message(single.integer(number));
            case Boolean bool -> text("bool").integer(BOOL).message(single.uint(bool ? 1 : 0));
            case Bytes bytes -> text("[]uint8").integer(BYTES).message(single.bytes(bytes.toArray()));
            default ->
                throw new IllegalArgumentException("the type cannot be encoded for Go, type=" + value.getClass());
        }
    }
}

package io.gossip.memberlist.wire;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Writes the old msgpack format in its shortest form, producing the same bytes as the Go peers. The available library is not used
 * because it accesses JDK internals, which needs flags or prints warnings, and throws on malformed input.
 */
public final class MsgPackWriter {
    private static final int NIL = 0xC0;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream(128);

    /** Writes one byte as it is, such as the type in front of a message. */
    public MsgPackWriter type(final int type) {
        out.write(type);
        return this;
    }

    public MsgPackWriter map(final int pairs) {
        return size(pairs, 0x80, 0x10, 0xDE);
    }

    public MsgPackWriter list(final int values) {
        return size(values, 0x90, 0x10, 0xDC);
    }

    private MsgPackWriter size(final int size, final int small, final int limit, final int wide) {
        if (size < limit) {
            return type(small + size);
        }
        return size < 1 << Short.SIZE
                ? type(wide).number(size, Short.BYTES)
                : type(wide + 1).number(size, Integer.BYTES);
    }

    private MsgPackWriter number(final long value, final int length) {
        for (int shift = (length - 1) * Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            out.write((int) (value >>> shift));
        }
        return this;
    }

    /** Writes a non-negative integer. */
    public MsgPackWriter integer(final long value) {
        if (value >= 0 && value < 0x80) {
            return type((int) value);
        }
        if (value >>> Byte.SIZE == 0) {
            return type(0xCC).number(value, Byte.BYTES);
        }
        if (value >>> Short.SIZE == 0) {
            return type(0xCD).number(value, Short.BYTES);
        }
        return value >>> Integer.SIZE == 0
                ? type(0xCE).number(value, Integer.BYTES)
                : type(0xCF).number(value, Long.BYTES);
    }

    public MsgPackWriter bool(final boolean value) {
        return type(value ? 0xC3 : 0xC2);
    }

    public MsgPackWriter nil() {
        return type(NIL);
    }

    public MsgPackWriter text(final String value) {
        return raw(value.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes bytes, or nil if they are empty, as the Go peers do. */
    public MsgPackWriter bytes(final Bytes value) {
        return value.isEmpty() ? nil() : raw(value.array());
    }

    private MsgPackWriter raw(final byte[] value) {
        size(value.length, 0xA0, 0x20, 0xDA);
        return append(value);
    }

    /** Writes bytes as they are. */
    public MsgPackWriter append(final byte[] value) {
        out.write(value, 0, value.length);
        return this;
    }

    /** Writes bytes as they are. */
    public MsgPackWriter append(final Bytes value) {
        return append(value.array());
    }

    /** Returns a copy of the output. */
    public byte[] toArray() {
        return out.toByteArray();
    }

    /** Returns a copy of the output. */
    public Bytes toBytes() {
        return Bytes.of(out.toByteArray());
    }
}

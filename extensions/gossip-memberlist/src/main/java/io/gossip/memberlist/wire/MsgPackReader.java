package io.gossip.memberlist.wire;

import java.nio.charset.StandardCharsets;

/**
 * Reads the old msgpack format, which has one type for text and bytes. It never throws: after the first error, {@link #isValid}
 * returns false and all reads return zero or empty values. A length is checked against the input before memory is allocated for it.
 */
public final class MsgPackReader {
    private static final int NIL = 0xC0;

    private final byte[] bytes;
    private final int end;
    private int position;
    private boolean valid = true;

    /** Creates a reader for a range, which must lie within the array. */
    public MsgPackReader(final byte[] bytes, final int from, final int end) {
        this.bytes = bytes;
        this.position = from;
        this.end = end;
    }

    /** Creates a reader that starts at a valid offset. */
    public MsgPackReader(final Bytes source, final int from) {
        this(source.array(), from, source.length());
    }

    static long bigEndian(final byte[] bytes, final int from, final int length) {
        long value = 0;
        for (int i = 0; i < length; i++) {
            value = (value << Byte.SIZE) | (bytes[from + i] & 0xFF);
        }
        return value;
    }

    /** Returns whether all reads so far have succeeded. */
    public boolean isValid() {
        return valid;
    }

    /** Returns the offset of the next value. */
    public int position() {
        return position;
    }

    /** Marks the input as malformed. */
    public void fail() {
        valid = false;
        position = end;
    }

    /** Returns the next unsigned byte, or -1 at the end. */
    private int next() {
        if (position >= end) {
            fail();
            return -1;
        }
        return bytes[position++] & 0xFF;
    }

    private long number(final int length) {
        if (end - position < length) {
            fail();
            return 0;
        }
        position += length;
        return bigEndian(bytes, position - length, length);
    }

    private boolean skipNil() {
        if (position < end && (bytes[position] & 0xFF) == NIL) {
            position++;
            return true;
        }
        return false;
    }

    /** Reads an integer of any width. Unsigned values from 2^63 become negative. */
    public long readLong() {
        final int type = next();
        if (type < 0) {
            return 0;
        }
        if (type < 0x80 || type >= 0xE0) {
            return (byte) type;
        }
        return switch (type) {
            case 0xCC -> number(1);
            case 0xCD -> number(2);
            case 0xCE -> number(4);
            case 0xCF, 0xD3 -> number(8);
            case 0xD0 -> (byte) number(1);
            case 0xD1 -> (short) number(2);
            case 0xD2 -> (int) number(4);
            default -> {
                fail();
                yield 0;
            }
        };
    }

    /** Reads an integer, and fails unless it is between 0 and {@code max}. */
    public long readLong(final long max) {
        final long value = readLong();
        if (value < 0 || value > max) {
            fail();
            return 0;
        }
        return value;
    }

    /** Reads an unsigned 32-bit integer. */
    public long readUint32() {
        return readLong(0xFFFF_FFFFL);
    }

    public boolean readBoolean() {
        final int type = next();
        if (type != 0xC2 && type != 0xC3) {
            fail();
        }
        return type == 0xC3;
    }

    /** Reads bytes. Nil is read as empty. */
    public Bytes readBytes() {
        final int length = rawLength();
        position += length;
        return Bytes.copyOf(bytes, position - length, position);
    }

    /** Reads text, replacing malformed UTF-8 with U+FFFD. Nil is read as empty. */
    public String readText() {
        final int length = rawLength();
        position += length;
        return new String(bytes, position - length, length, StandardCharsets.UTF_8);
    }

    /** Reads a length, and fails if it exceeds the remaining input. */
    private int rawLength() {
        if (skipNil()) {
            return 0;
        }
        final int type = next();
        final long length = type >= 0xA0 && type < 0xC0
                ? type & 0x1F
                : type == 0xDA ? number(2) : type == 0xDB ? number(4) : Long.MAX_VALUE;
        if (length > end - position) {
            fail();
            return 0;
        }
        return (int) length;
    }

    /** Reads the size of a map. The size is untrusted, so a loop over the entries must also check {@link #isValid}. */
    public long readMap() {
        return size(0x80, 0xDE);
    }

    /** Reads the size of a list, which is untrusted as in {@link #readMap}. */
    public long readList() {
        return size(0x90, 0xDC);
    }

    private long size(final int small, final int wide) {
        if (skipNil()) {
            return 0;
        }
        final int type = next();
        if (type >= small && type < small + 0x10) {
            return (long) type - small;
        }
        if (type != wide && type != wide + 1) {
            fail();
            return 0;
        }
        return number(type == wide ? 2 : 4);
    }

    /** Skips one value, including nested values. */
    public void skip() {
        final MsgPackScanner scanner = new MsgPackScanner(position);
        scanner.expect(1);
        if (scanner.scan(bytes, end)) {
            position = scanner.position();
        } else {
            fail();
        }
    }
}

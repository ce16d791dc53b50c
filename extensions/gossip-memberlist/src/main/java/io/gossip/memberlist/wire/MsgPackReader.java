package io.gossip.memberlist.wire;

import java.nio.charset.StandardCharsets;

/**
 * Reads msgpack of the old specification, in which text and bytes are one type. It never throws: behind the first thing that is not
 * what was asked for, {@link #isWhole} says no and all reads give zero, nothing or the end. Nothing is allocated by a length
 * that was read before as many bytes are there.
 */
public final class MsgPackReader {
    private static final int NIL = 0xC0;

    private final byte[] bytes;
    private final int end;
    private int position;
    private boolean whole = true;

    /** Reads a part of an array, which has it. */
    public MsgPackReader(final byte[] bytes, final int from, final int end) {
        this.bytes = bytes;
        this.position = from;
        this.end = end;
    }

    /** Reads a byte string from a place on, which it has. */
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

    /** @return whether all that was read so far was there and of the type that was asked for */
    public boolean isWhole() {
        return whole;
    }

    /** @return where the next value begins */
    public int position() {
        return position;
    }

    /** Gives up: what was read cannot be meant. */
    public void fail() {
        whole = false;
        position = end;
    }

    /** @return the next byte as a number, or -1 when there is none */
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

    /** @return an integer of any width, signed or not; of those above 2^63 the same 64 bits */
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

    /** @return an integer of 0 to {@code max}; any other is malformed */
    public long readLong(final long max) {
        final long value = readLong();
        if (value < 0 || value > max) {
            fail();
            return 0;
        }
        return value;
    }

    /** @return an integer of 32 bits without a sign */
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

    /** @return bytes; nil is none */
    public Bytes readBytes() {
        final int length = rawLength();
        position += length;
        return Bytes.copyOf(bytes, position - length, position);
    }

    /** @return text; what is no UTF-8 in it reads as U+FFFD, and nil as none */
    public String readText() {
        final int length = rawLength();
        position += length;
        return new String(bytes, position - length, length, StandardCharsets.UTF_8);
    }

    /** @return as many bytes as are there, at most */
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

    /** @return how many pairs of key and value follow; a loop over them ends early once {@link #isWhole} says no */
    public long readMap() {
        return size(0x80, 0xDE);
    }

    /** @return how many values follow; as for {@link #readMap} */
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

    /** Passes over one value with all that is in it. */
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

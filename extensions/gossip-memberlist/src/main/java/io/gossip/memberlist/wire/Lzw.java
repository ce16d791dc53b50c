package io.gossip.memberlist.wire;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;

/**
 * LZW compression (Welch, <i>A technique for high-performance data compression</i>, 1984) with memberlist's parameters: least
 * significant bit first, 8-bit literals, and codes of 9 to 12 bits. Codes are counted from 257, and widen at 512, 1,024 and 2,048.
 * The encoder clears the dictionary at 4,095.
 */
final class Lzw {
    private static final int LITERALS = 256;
    private static final int CLEAR = 256;
    private static final int END = 257;
    private static final int MIN_BITS = 9;
    private static final int MAX_BITS = 12;
    private static final int LAST_CODE = (1 << MAX_BITS) - 1;

    private Lzw() {}

    static byte[] compress(final byte[] source) {
        final Codes codes = new Codes();
        codes.write(CLEAR);
        // The dictionary: an open-addressing hash table from a prefix code and a byte to a code.
        final int[] keys = new int[tableLength(source.length)];
        final short[] values = new short[keys.length];
        Arrays.fill(keys, -1);
        int prefix = -1;
        for (final byte next : source) {
            final int literal = next & 0xFF;
            if (prefix < 0) {
                prefix = literal;
                continue;
            }
            final int key = prefix << Byte.SIZE | literal;
            int slot = (key >>> MAX_BITS ^ key) & keys.length - 1;
            while (keys[slot] >= 0 && keys[slot] != key) {
                slot = slot + 1 & keys.length - 1;
            }
            if (keys[slot] == key) {
                prefix = values[slot];
                continue;
            }
            codes.write(prefix);
            prefix = literal;
            if (codes.count()) {
                Arrays.fill(keys, -1);
            } else {
                keys[slot] = key;
                values[slot] = (short) codes.count;
            }
        }
        if (prefix >= 0) {
            codes.write(prefix);
            codes.count();
        }
        codes.write(END);
        return codes.toArray();
    }

    /** Returns a power of two that is at least twice the possible number of codes. */
    private static int tableLength(final int sourceLength) {
        return 4 * Integer.highestOneBit(Math.min(LAST_CODE, 1 + sourceLength));
    }

    /** Packs codes into bytes and tracks the code width. */
    private static final class Codes {
        private final ByteArrayOutputStream out = new ByteArrayOutputStream(512);
        private int count = END;
        private int width = MIN_BITS;
        private int pending;
        private int pendingBits;

        private void write(final int code) {
            pending |= code << pendingBits;
            pendingBits += width;
            while (pendingBits >= Byte.SIZE) {
                out.write(pending);
                pending >>>= Byte.SIZE;
                pendingBits -= Byte.SIZE;
            }
        }

        /** Allocates the next code, and returns whether the dictionary was cleared instead. */
        private boolean count() {
            count++;
            if (count == 1 << width) {
                width++;
            }
            if (count < LAST_CODE) {
                return false;
            }
            write(CLEAR);
            count = END;
            width = MIN_BITS;
            return true;
        }

        private byte[] toArray() {
            if (pendingBits > 0) {
                out.write(pending);
            }
            return out.toByteArray();
        }
    }

    /** Decompresses untrusted input. Returns null if it is malformed, truncated or expands beyond {@code maxLength}. */
    static byte[] decompressOrNull(final Bytes source, final int maxLength) {
        return new Decoder(source, maxLength).decodeOrNull();
    }

    private static final class Decoder {
        private final Bytes source;
        private final int maxLength;
        /** The offset of each code's string in the output. */
        private final int[] starts = new int[LAST_CODE + 1];

        private final int[] lengths = new int[LAST_CODE + 1];
        private byte[] out;
        private int length;
        private int position;
        private int pending;
        private int pendingBits;

        private Decoder(final Bytes source, final int maxLength) {
            this.source = source;
            this.maxLength = maxLength;
            out = new byte[Math.min(maxLength, Math.max(64, 2 * source.length()))];
        }

        private byte[] decodeOrNull() {
            int width = MIN_BITS;
            int count = END;
            while (true) {
                final int code = read(width);
                if (code == END) {
                    return Arrays.copyOf(out, length);
                }
                if (code == CLEAR) {
                    width = MIN_BITS;
                    count = END;
                    continue;
                }
                // The newest code is valid too: its last byte equals its first.
                if (code < 0 || code > count || !append(code)) {
                    return null;
                }
                if (count < LAST_CODE) {
                    count++;
                    // The new entry is this code's string plus the first byte of the next one.
                    starts[count] = length - textLength(code);
                    lengths[count] = textLength(code) + 1;
                }
                if (count == 1 << width && width < MAX_BITS) {
                    width++;
                }
            }
        }

        private int textLength(final int code) {
            return code < LITERALS ? 1 : lengths[code];
        }

        /** Returns the next code, or -1 at the end of the input. */
        private int read(final int width) {
            while (pendingBits < width) {
                if (position == source.length()) {
                    return -1;
                }
                pending |= (source.byteAt(position++) & 0xFF) << pendingBits;
                pendingBits += Byte.SIZE;
            }
            final int code = pending & (1 << width) - 1;
            pending >>>= width;
            pendingBits -= width;
            return code;
        }

        private boolean append(final int code) {
            final int added = textLength(code);
            if (maxLength - length < added) {
                return false;
            }
            if (out.length - length < added) {
                out = Arrays.copyOf(out, (int) Math.min(maxLength, 2L * (length + added)));
            }
            if (code < LITERALS) {
                out[length] = (byte) code;
            } else {
                // Copy forwards byte by byte, because the ranges may overlap.
                for (int i = 0; i < added; i++) {
                    out[length + i] = out[starts[code] + i];
                }
            }
            length += added;
            return true;
        }
    }
}

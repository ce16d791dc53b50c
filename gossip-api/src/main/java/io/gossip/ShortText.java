package io.gossip;

import java.nio.ByteOrder;
import org.agrona.MutableDirectBuffer;

/** Encodes short text as UTF-8 without allocating. For longer text the JDK's vectorised encoder is worth its garbage. */
final class ShortText {
    /** The longest text in bytes. */
    static final int MAX_LENGTH = 64;

    private ShortText() {}

    /** Encodes text that has no unpaired surrogate and takes {@code length} bytes. */
    static void encode(final String text, final int length, final MutableDirectBuffer buffer, final int offset) {
        int index = 0;
        if (length == text.length()) {
            for (; index <= length - Long.BYTES; index += Long.BYTES) {
                buffer.putLong(offset + index, asciiWord(text, index), ByteOrder.LITTLE_ENDIAN);
            }
        }
        int at = offset + index;
        while (index < text.length()) {
            final int codePoint = text.codePointAt(index);
            index += Character.charCount(codePoint);
            at = putCodePoint(codePoint, buffer, at);
        }
    }

    private static long asciiWord(final String text, final int index) {
        long word = 0;
        for (int i = 0; i < Long.BYTES; i++) {
            word |= (long) text.charAt(index + i) << (Byte.SIZE * i);
        }
        return word;
    }

    /** Returns the index after the code point. */
    private static int putCodePoint(final int codePoint, final MutableDirectBuffer buffer, final int index) {
        if (codePoint < 0x80) {
            buffer.putByte(index, (byte) codePoint);
            return index + 1;
        }
        final int continuations = codePoint < 0x800 ? 1 : codePoint < 0x10000 ? 2 : 3;
        buffer.putByte(index, (byte) ((0xFF80 >> continuations) | (codePoint >> (6 * continuations))));
        for (int i = 1; i <= continuations; i++) {
            buffer.putByte(index + i, (byte) (0x80 | ((codePoint >> (6 * (continuations - i))) & 0x3F)));
        }
        return index + 1 + continuations;
    }
}

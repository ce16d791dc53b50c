package io.gossip;

import org.agrona.MutableDirectBuffer;

/** Encodes short text as UTF-8 without allocating. For longer text the JDK's vectorised encoder is worth its garbage. */
final class ShortText {
    /** The longest text in bytes. */
    static final int MAX_LENGTH = 64;

    private ShortText() {}

    /** Encodes text that has no unpaired surrogate. */
    static void encode(final String text, final MutableDirectBuffer buffer, final int offset) {
        int index = 0;
        int at = offset;
        while (index < text.length()) {
            final int codePoint = text.codePointAt(index);
            index += Character.charCount(codePoint);
            at = putCodePoint(codePoint, buffer, at);
        }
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

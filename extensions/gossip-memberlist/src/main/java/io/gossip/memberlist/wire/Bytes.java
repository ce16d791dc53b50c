package io.gossip.memberlist.wire;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/** An immutable byte string, compared by content. */
public final class Bytes {
    /** No bytes. */
    public static final Bytes EMPTY = new Bytes(new byte[0]);

    private final byte[] array;

    private Bytes(final byte[] array) {
        this.array = array;
    }

    /** Copies an array. */
    public static Bytes of(final byte[] source) {
        return copyOf(source, 0, source.length);
    }

    /** Copies a range, which must lie within the array. */
    public static Bytes copyOf(final byte[] source, final int from, final int to) {
        return from == to ? EMPTY : new Bytes(Arrays.copyOfRange(source, from, to));
    }

    /** Encodes text as UTF-8. */
    public static Bytes ofText(final String text) {
        return new Bytes(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Decodes the bytes as UTF-8, replacing malformed input with U+FFFD. */
    public String toText() {
        return new String(array, StandardCharsets.UTF_8);
    }

    public int length() {
        return array.length;
    }

    public boolean isEmpty() {
        return array.length == 0;
    }

    public byte byteAt(final int index) {
        return array[index];
    }

    /** Returns a copy of the bytes. */
    public byte[] toArray() {
        return array.clone();
    }

    /** Returns the backing array, which the caller must not modify. */
    byte[] array() {
        return array;
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof final Bytes that && Arrays.equals(array, that.array);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(array);
    }

    /** Returns the bytes in hexadecimal. */
    @Override
    public String toString() {
        return HexFormat.of().formatHex(array);
    }
}

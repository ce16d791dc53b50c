package io.gossip.memberlist.wire;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/** A byte string that never changes, compared by its content. */
public final class Bytes {
    /** No bytes. */
    public static final Bytes EMPTY = new Bytes(new byte[0]);

    private final byte[] array;

    private Bytes(final byte[] array) {
        this.array = array;
    }

    /** @return a copy of all bytes of an array */
    public static Bytes of(final byte[] source) {
        return copyOf(source, 0, source.length);
    }

    /** @return a copy of a part of an array, which has it */
    public static Bytes copyOf(final byte[] source, final int from, final int to) {
        return from == to ? EMPTY : new Bytes(Arrays.copyOfRange(source, from, to));
    }

    /** @return the UTF-8 form of a text */
    public static Bytes ofText(final String text) {
        return new Bytes(text.getBytes(StandardCharsets.UTF_8));
    }

    /** @return as text; what is no UTF-8 in it reads as U+FFFD */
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

    /** @return a fresh copy */
    public byte[] toArray() {
        return array.clone();
    }

    /** The bytes themselves, for codecs that only read them. */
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

    /** As hexadecimal digits. */
    @Override
    public String toString() {
        return HexFormat.of().formatHex(array);
    }
}

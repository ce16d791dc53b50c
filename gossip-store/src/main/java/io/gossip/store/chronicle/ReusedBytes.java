package io.gossip.store.chronicle;

import java.lang.ref.WeakReference;
import java.util.Arrays;
import net.openhft.chronicle.bytes.Bytes;
import org.agrona.DirectBuffer;

/**
 * The Chronicle {@link Bytes} with which one thread encodes and decodes without allocating. A value may encode another
 * one while it writes itself, so there is one instance for each thread and depth of nesting. A thread holds it weakly,
 * because it grows to the largest value seen.
 */
public final class ReusedBytes {
    private static final ThreadLocal<WeakReference<ReusedBytes>> OF_THREAD = new ThreadLocal<>();
    private static final int FIRST_CAPACITY = 256;

    private Bytes<byte[]> out;
    private byte[] array = {};
    private Bytes<byte[]> in;
    private ReusedBytes inner;
    private boolean isInUse;

    private ReusedBytes() {}

    /** {@return an unused instance of this thread, which the caller must {@link #release}} */
    public static ReusedBytes take() {
        final WeakReference<ReusedBytes> held = OF_THREAD.get();
        ReusedBytes bytes = held == null ? null : held.get();
        if (bytes == null) {
            bytes = new ReusedBytes();
            OF_THREAD.set(new WeakReference<>(bytes));
        }
        while (bytes.isInUse) {
            if (bytes.inner == null) {
                bytes.inner = new ReusedBytes();
            }
            bytes = bytes.inner;
        }
        bytes.isInUse = true;
        return bytes;
    }

    /** Makes this available to the thread again. */
    public void release() {
        isInUse = false;
    }

    /** {@return empty bytes to write to, filled with zeros so that a skipped range shows no earlier value} */
    public Bytes<byte[]> forWriting() {
        if (out == null) {
            out = HeapBytes.elastic(FIRST_CAPACITY);
        }
        final byte[] written = out.underlyingObject();
        Arrays.fill(written, 0, (int) Math.min(written.length, out.writePosition()), (byte) 0);
        return out.clear();
    }

    /**
     * Copies a value for reading.
     *
     * @param buffer holds the value
     * @param offset where it starts
     * @param length its length in bytes
     * @return bytes that end with the value
     */
    public Bytes<byte[]> forReading(final DirectBuffer buffer, final int offset, final int length) {
        if (in == null || length > array.length) {
            final byte[] larger = new byte[Math.max(length, Math.max(FIRST_CAPACITY, 2 * array.length))];
            in = HeapBytes.reading(larger);
            array = larger;
        }
        buffer.getBytes(offset, array, 0, length);
        in.lenient(false);
        return in.clear().writeLimit(length).readLimit(length);
    }
}

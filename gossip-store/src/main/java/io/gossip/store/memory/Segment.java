package io.gossip.store.memory;

import io.gossip.spi.NioBuffer;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * A piece of memory in two forms: as the buffer that others are given, and as the one that the store reads and writes by
 * itself. That is all the JDK's: each access is checked once instead of twice, which is most of what a read costs. It is
 * never handed out, so that nobody changes its limit or order.
 */
public final class Segment {
    private static final int ALIGNMENT = Long.BYTES;

    private final ByteBuffer bytes;
    private final NioBuffer buffer;
    private final boolean isDedicated;
    private final WeakReference<Segment> weakReference = new WeakReference<>(this);

    private Segment(final ByteBuffer memory, final boolean isDedicated) {
        this.isDedicated = isDedicated;
        this.bytes = memory.order(ByteOrder.nativeOrder());
        this.buffer = NioBuffer.wrapping(memory.duplicate());
    }

    /** @return that many bytes on the heap */
    public static Segment onHeap(final int capacity) {
        return new Segment(ByteBuffer.allocate(capacity), false);
    }

    /**
     * @param capacity a multiple of 8
     * @param isDedicated whether it holds a single large block
     * @return that many bytes outside of the heap that begin at a multiple of 8
     */
    static Segment direct(final int capacity, final boolean isDedicated) {
        return new Segment(
                ByteBuffer.allocateDirect(capacity + ALIGNMENT)
                        .alignedSlice(ALIGNMENT)
                        .slice(0, capacity),
                isDedicated);
    }

    /** Returns that many bytes on the heap, for a single block. */
    static Segment dedicatedOnHeap(final int capacity) {
        return new Segment(ByteBuffer.allocate(capacity), true);
    }

    /** Returns whether the memory is on the heap. */
    public boolean isOnHeap() {
        return !bytes.isDirect();
    }

    /** @return whether it holds a single large block */
    boolean isDedicated() {
        return isDedicated;
    }

    /**
     * @param address of a block in this segment
     * @return where its payload begins here
     */
    public int offset(final long address) {
        return Segments.offsetInPage(address) + BlockDescriptor.HEADER_LENGTH;
    }

    /** @return the memory, for the store's own eyes, in the byte order of the platform */
    public ByteBuffer bytes() {
        return bytes;
    }

    /** @return the same memory, for others */
    public NioBuffer buffer() {
        return buffer;
    }

    /** @return its bytes */
    public int capacity() {
        return bytes.capacity();
    }

    /** Returns a weak reference to this without allocating. */
    WeakReference<Segment> weakReference() {
        return weakReference;
    }
}

package io.gossip.core.wire;

import io.gossip.spi.NioBuffer;
import java.util.function.IntFunction;

/**
 * The buffer in which packets are encoded, one at a time. It grows with the longest packet, and moves to the heap while direct memory
 * is short. Not thread-safe. Nodes that run on one thread may share it, because a packet is sent before the next one is begun.
 */
public final class PacketRoom {
    /** Holds a usual datagram. It is small because thousands of nodes may share a process. */
    private static final int FIRST_CAPACITY = 1_536;

    /** Always the same object; the memory behind it is replaced. */
    final NioBuffer buffer = NioBuffer.allocateDirect(FIRST_CAPACITY);

    /** The allocator of a shared buffer, or null if one encoder owns the buffer. */
    private final IntFunction<NioBuffer> sharedMemory;

    /** The JVM blocks for half a second before it refuses direct memory, so it is not asked again until the buffer shrinks. */
    private boolean isOnHeap;

    private PacketRoom(final IntFunction<NioBuffer> sharedMemory) {
        this.sharedMemory = sharedMemory;
    }

    /** {@return a buffer for one encoder} */
    public static PacketRoom own() {
        return new PacketRoom(null);
    }

    /**
     * {@return a buffer for the encoders of many nodes, which never shrinks}
     *
     * @param directMemory allocates like {@link NioBuffer#allocateDirect}
     */
    public static PacketRoom shared(final IntFunction<NioBuffer> directMemory) {
        return new PacketRoom(directMemory);
    }

    /** Grows the buffer to at least {@code end} bytes. It need never hold more than {@code most}. */
    void reserve(final int end, final int most) {
        if (end > buffer.capacity()) {
            final int doubled = (int) Math.min(most, 2L * buffer.capacity());
            final NioBuffer larger = allocate(Math.max(end, doubled));
            buffer.getBytes(0, larger, 0, buffer.capacity());
            buffer.wrap(larger);
        }
    }

    /** Releases the memory that long packets needed, unless the buffer is shared. */
    void shrink() {
        if (sharedMemory == null && buffer.capacity() > FIRST_CAPACITY) {
            isOnHeap = false;
            buffer.wrap(allocate(FIRST_CAPACITY));
        }
    }

    private NioBuffer allocate(final int capacity) {
        if (!isOnHeap) {
            try {
                return sharedMemory == null ? NioBuffer.allocateDirect(capacity) : sharedMemory.apply(capacity);
            } catch (final OutOfMemoryError e) {
                isOnHeap = true;
            }
        }
        return NioBuffer.allocate(capacity);
    }
}

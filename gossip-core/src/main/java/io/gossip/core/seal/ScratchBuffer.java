package io.gossip.core.seal;

import io.gossip.spi.NioBuffer;
import java.util.concurrent.TimeUnit;

/** A reusable heap buffer for the cipher. It grows for a long message, and shrinks after ten seconds without one. */
final class ScratchBuffer {
    private static final long IDLE_NS = TimeUnit.SECONDS.toNanos(10);

    private final int minCapacity;
    private NioBuffer buffer;
    private long lastLargeUseNs;

    /** Creates a buffer that never shrinks below the given number of bytes. */
    ScratchBuffer(final int minCapacity) {
        this.minCapacity = minCapacity;
        buffer = NioBuffer.allocate(minCapacity);
    }

    /** Returns a buffer of at least the given length. Its contents are valid until the next call. */
    NioBuffer of(final int length, final long nowNs) {
        if (length > minCapacity) {
            lastLargeUseNs = nowNs;
        }
        if (length > buffer.capacity()) {
            buffer = NioBuffer.allocate(length);
        }
        return buffer;
    }

    /** Shrinks the buffer if its extra capacity has been idle. */
    void advance(final long nowNs) {
        if (buffer.capacity() > minCapacity && nowNs - lastLargeUseNs > IDLE_NS) {
            buffer = NioBuffer.allocate(minCapacity);
        }
    }
}

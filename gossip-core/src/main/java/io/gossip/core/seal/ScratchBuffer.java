package io.gossip.core.seal;

import io.gossip.spi.NioBuffer;
import java.util.concurrent.TimeUnit;

/** Memory on the heap for one packet at a time, which ciphers need. What a long message took is given back after a while. */
final class ScratchBuffer {
    private static final long IDLE_NS = TimeUnit.SECONDS.toNanos(10);

    private final int usual;
    private NioBuffer buffer;
    private long lastNs;

    /** @param usual bytes that are kept */
    ScratchBuffer(final int usual) {
        this.usual = usual;
        buffer = NioBuffer.allocate(usual);
    }

    /** @return at least so many bytes, the same memory as long as it is enough */
    NioBuffer of(final int length, final long nowNs) {
        if (length > usual) {
            lastNs = nowNs;
        }
        if (length > buffer.capacity()) {
            buffer = NioBuffer.allocate(length);
        }
        return buffer;
    }

    /** Time has come to here. */
    void at(final long nowNs) {
        if (buffer.capacity() > usual && nowNs - lastNs > IDLE_NS) {
            buffer = NioBuffer.allocate(usual);
        }
    }
}

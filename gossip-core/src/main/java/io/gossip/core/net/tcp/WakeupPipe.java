package io.gossip.core.net.tcp;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Wakes a selector by making a pipe readable. {@code Selector.wakeup} holds a monitor that the selecting thread needs too, so
 * a caller that is descheduled inside it would stop that thread. The two ends of a pipe share no lock.
 *
 * <p>Both ends must be non-blocking, so that an interrupted caller does not close them.
 */
final class WakeupPipe {
    private final Pipe pipe;
    private final ByteBuffer written = ByteBuffer.allocateDirect(1);
    private final ByteBuffer drained = ByteBuffer.allocateDirect(Long.BYTES);
    private final AtomicBoolean isWriting = new AtomicBoolean();
    private volatile boolean isPending;

    WakeupPipe(final Pipe pipe) {
        this.pipe = pipe;
    }

    /** Makes the pipe readable, unless it is already or another thread {@linkplain #isWriting is writing}. Any thread. */
    void signal() throws IOException {
        if (isPending || !isWriting.compareAndSet(false, true)) {
            return;
        }
        boolean isWritten = false;
        try {
            isPending = true;
            pipe.sink().write(written.clear());
            isWritten = true;
        } finally {
            if (!isWritten) {
                isPending = false;
            }
            isWriting.set(false);
        }
    }

    /** Returns whether a thread is inside {@link #signal}. Further signals are dropped meanwhile. */
    boolean isWriting() {
        return isWriting.get();
    }

    /** Consumes the signal. For the selecting thread. */
    void drain() throws IOException {
        pipe.source().read(drained.clear());
        isPending = false;
    }
}

package io.gossip.core.shell.monitoring;

import io.gossip.core.finding.Finding;
import io.gossip.core.finding.FindingCode;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.concurrent.NanoClock;

/**
 * Detects that the process has run out of file descriptors, by opening a socket periodically. Connections, name lookups, key files
 * and the journal would otherwise each fail with a different message. Not thread-safe.
 */
public final class OpenFiles implements Supplier<Finding> {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long RETRY_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final NanoClock clock;
    private final Opening opening;
    private boolean hasChecked;
    private long checkedNs;
    private Finding problem;

    /** Opens and closes a file descriptor. */
    @FunctionalInterface
    interface Opening {
        void run() throws IOException;
    }

    /** Creates a check that uses the given monotonic clock. */
    public OpenFiles(final NanoClock clock) {
        this(clock, new UnconnectedSocket());
    }

    /** Uses TCP, because a node on the transport {@code tcp} opens no UDP socket. */
    private static final class UnconnectedSocket implements Opening {
        @Override
        public void run() throws IOException {
            SocketChannel.open().close();
        }
    }

    OpenFiles(final NanoClock clock, final Opening opening) {
        this.clock = clock;
        this.opening = opening;
    }

    /** Returns the finding, or null if descriptors are available. */
    @Override
    public Finding get() {
        final long nowNs = clock.nanoTime();
        if (!hasChecked || nowNs - checkedNs >= (problem == null ? INTERVAL_NS : RETRY_INTERVAL_NS)) {
            hasChecked = true;
            checkedNs = nowNs;
            problem = problemOrNull();
        }
        return problem;
    }

    private Finding problemOrNull() {
        try {
            opening.run();
            return null;
        } catch (final IOException e) {
            return new Finding(
                    FindingCode.TOO_MANY_FILES,
                    "",
                    "this process cannot open more files or connections: " + e.getMessage());
        }
    }
}

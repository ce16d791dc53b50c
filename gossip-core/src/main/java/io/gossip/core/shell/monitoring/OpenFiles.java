package io.gossip.core.shell.monitoring;

import io.gossip.core.finding.Finding;
import io.gossip.core.finding.FindingCode;
import java.io.IOException;
import java.nio.channels.DatagramChannel;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.concurrent.NanoClock;

/**
 * Finds out whether this process may still open something, by doing so now and then: connections, look-ups of names, key files and the
 * journal all fail without that, each with words of its own. One thread.
 */
public final class OpenFiles implements Supplier<Finding> {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long INTERVAL_IN_TROUBLE_NS = TimeUnit.SECONDS.toNanos(1);

    private final NanoClock clock;
    private final Opening opening;
    private boolean hasLooked;
    private long lookedNs;
    private Finding problem;

    /** Opens something, and closes it again. */
    @FunctionalInterface
    interface Opening {
        void run() throws IOException;
    }

    /** @param clock monotonic */
    public OpenFiles(final NanoClock clock) {
        this(clock, new Datagrams());
    }

    private static final class Datagrams implements Opening {
        @Override
        public void run() throws IOException {
            DatagramChannel.open().close();
        }
    }

    OpenFiles(final NanoClock clock, final Opening opening) {
        this.clock = clock;
        this.opening = opening;
    }

    /** @return null while it may */
    @Override
    public Finding get() {
        final long nowNs = clock.nanoTime();
        if (!hasLooked || nowNs - lookedNs >= (problem == null ? INTERVAL_NS : INTERVAL_IN_TROUBLE_NS)) {
            hasLooked = true;
            lookedNs = nowNs;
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
                    "this process may open no more files and connections: " + e.getMessage());
        }
    }
}

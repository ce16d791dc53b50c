package io.gossip.core.shell.system;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.EpochClock;

/**
 * Detects a suspension of the machine, during which {@code System.nanoTime} stops on Linux and macOS. The wall clock is cheap to
 * read, but can also be set. When it jumps ahead, the jump is therefore checked against Linux's uptime, which includes suspensions
 * (proc_uptime(5)). On other systems, setting the clock forward looks like a suspension.
 */
public final class SuspendWatch implements Suspensions {
    /** The file whose first field is the uptime in seconds. */
    public static final Path UPTIME = Path.of("/proc/uptime");

    /** Smaller jumps are clock corrections, and too short to matter to peers. */
    private static final long SHORTEST_NS = TimeUnit.SECONDS.toNanos(1);

    /** Twice the resolution of the uptime file. */
    private static final long FINEST_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final long UNKNOWN = Long.MIN_VALUE;
    private static final int MAX_LENGTH = 64;

    private final EpochClock wallClock;
    private final Path uptime;
    private final ClockOffset ofCycles = new ClockOffset(SHORTEST_NS);
    private final ClockOffset ofCalls = new ClockOffset(FINEST_NS);
    private long totalNs;

    /** Creates a detector. The uptime file need not exist. */
    public SuspendWatch(final EpochClock wallClock, final Path uptime) {
        this.wallClock = wallClock;
        this.uptime = uptime;
    }

    @Override
    public long spanNs(final long nowNs) {
        return ofCycles.grownNs(nowNs);
    }

    @Override
    public boolean hasLeapt() {
        return ofCycles.hasLeapt;
    }

    @Override
    public synchronized long totalNs(final long nowNs) {
        totalNs += ofCalls.grownNs(nowNs);
        return totalNs;
    }

    /** Tracks the offsets of the wall clock and the uptime from the monotonic clock. */
    private final class ClockOffset {
        private final long shortestNs;
        private boolean hasBegun;
        /** Whether the last call found a jump of the wall clock without a suspension. */
        private boolean hasLeapt;

        private long wallAheadNs;
        /** The offset of the uptime, or {@link #UNKNOWN}. */
        private long upAheadNs = UNKNOWN;

        ClockOffset(final long shortestNs) {
            this.shortestNs = shortestNs;
        }

        long grownNs(final long nowNs) {
            final long wallBeforeNs = wallAheadNs;
            wallAheadNs = TimeUnit.MILLISECONDS.toNanos(wallClock.time()) - nowNs;
            hasLeapt = false;
            if (hasBegun && wallAheadNs - wallBeforeNs < shortestNs) {
                return 0;
            }
            final long upBeforeNs = upAheadNs;
            upAheadNs = upAheadNs(nowNs);
            final boolean hasUptime = upBeforeNs != UNKNOWN && upAheadNs != UNKNOWN;
            final long spanNs = hasUptime ? upAheadNs - upBeforeNs : wallAheadNs - wallBeforeNs;
            final boolean isSpan = hasBegun && spanNs >= shortestNs;
            hasLeapt = hasBegun && !isSpan;
            hasBegun = true;
            return isSpan ? spanNs : 0;
        }
    }

    private long upAheadNs(final long nowNs) {
        try (InputStream in = new FileInputStream(uptime.toFile())) {
            final String text = new String(in.readNBytes(MAX_LENGTH), StandardCharsets.US_ASCII);
            final double seconds = Double.parseDouble(text.substring(0, text.indexOf(' ')));
            return (long) (seconds * TimeUnit.SECONDS.toNanos(1)) - nowNs;
        } catch (final IOException | RuntimeException e) {
            // The uptime is not available on this system.
            return UNKNOWN;
        }
    }
}

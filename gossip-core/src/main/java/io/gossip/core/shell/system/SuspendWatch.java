package io.gossip.core.shell.system;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.EpochClock;

/**
 * Notices that the machine was suspended by clocks that go on meanwhile: {@code System.nanoTime} stands still then on Linux and
 * macOS. The wall clock is there at the cost of a glance, but jumps when somebody sets it, too. So where it has run ahead, Linux
 * is asked how long it has been up, which counts the time in suspend (proc_uptime(5)) and which nobody can set. Elsewhere, a wall
 * clock that is set forward looks like a suspend.
 */
public final class SuspendWatch implements Suspensions {
    /** Seconds since the start of the machine, then a space and something else. */
    public static final Path UPTIME = Path.of("/proc/uptime");

    /** Less than that is a clock that is being corrected, and matters to no other member. */
    private static final long SHORTEST_NS = TimeUnit.SECONDS.toNanos(1);

    /** The file has hundredths of a second: less than two of them is rounding. */
    private static final long FINEST_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final long UNKNOWN = Long.MIN_VALUE;
    private static final int MAX_LENGTH = 64;

    private final EpochClock wallClock;
    private final Path uptime;
    private final Lead ofCycles = new Lead(SHORTEST_NS);
    private final Lead ofCalls = new Lead(FINEST_NS);
    private long totalNs;

    /** @param uptime where the system tells since when it is up; may be missing */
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

    /** By how much other clocks are ahead of the monotonic one, from call to call. */
    private final class Lead {
        private final long shortestNs;
        private boolean hasBegun;
        /** Whether the wall clock alone has grown with the last call. */
        private boolean hasLeapt;

        private long wallAheadNs;
        /** Of the time since the start of the machine, or {@link #UNKNOWN}. */
        private long upAheadNs = UNKNOWN;

        Lead(final long shortestNs) {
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
            final boolean isTold = upBeforeNs != UNKNOWN && upAheadNs != UNKNOWN;
            final long spanNs = isTold ? upAheadNs - upBeforeNs : wallAheadNs - wallBeforeNs;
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
            // No Linux, or none that tells.
            return UNKNOWN;
        }
    }
}

package io.gossip.core.callback;

import io.gossip.CodecException;
import io.gossip.NodeId;
import io.gossip.core.counters.NodeCounters;
import io.gossip.spi.PlainText;
import java.util.HashSet;
import java.util.Set;
import org.agrona.concurrent.EpochClock;

/**
 * Warns of values that a codec has rejected, once an hour for each key or topic, and for only a few of them in a minute. A warning has neither the
 * message nor the cause of the exception, because those may quote the value. Thread-safe.
 */
public final class UndecodedLog implements NodeCounters.UndecodedListener {
    private static final int MAX_PER_MINUTE = 10;
    private static final long MINUTE_MS = 60_000;
    private static final long HOUR_MS = 60 * MINUTE_MS;

    private final NodeId self;
    private final EpochClock clock;
    private final WarningLog log;

    // Guarded by this object's lock.
    private final Set<String> reported = new HashSet<>();
    private long hourStartMs;
    private long minuteStartMs;
    private int countInMinute;

    public UndecodedLog(final NodeId self, final EpochClock clock, final WarningLog log) {
        this.self = self;
        this.clock = clock;
        this.log = log;
    }

    @Override
    public void onUndecoded(final String kind, final String name, final NodeId from, final Throwable cause) {
        try {
            if (tryReport(kind + "=" + name)) {
                log.warn("a value did not decode and is omitted, node=" + self + " " + kind + "='"
                        + PlainText.of(name) + "' from=" + from + " exception=" + classOf(cause)
                        + ": use compatible codecs on all nodes, or give the new format another name");
            }
        } catch (final OutOfMemoryError e) {
            // The warning must not change the result of a read.
        }
    }

    /** The built-in codecs wrap the exception of the application's parser. */
    private static String classOf(final Throwable thrown) {
        final boolean isWrapped = thrown instanceof CodecException && thrown.getCause() != null;
        return (isWrapped ? thrown.getCause() : thrown).getClass().getName();
    }

    /** A step of the wall clock in either direction only begins a new period. */
    private synchronized boolean tryReport(final String subject) {
        final long nowMs = clock.time();
        if (Math.abs(nowMs - hourStartMs) >= HOUR_MS) {
            hourStartMs = nowMs;
            reported.clear();
        }
        if (Math.abs(nowMs - minuteStartMs) >= MINUTE_MS) {
            minuteStartMs = nowMs;
            countInMinute = 0;
        }
        final boolean isNew = countInMinute < MAX_PER_MINUTE && reported.add(subject);
        countInMinute += isNew ? 1 : 0;
        return isNew;
    }
}

package io.gossip.transport.aeron;

import io.gossip.NodeAddress;
import io.gossip.spi.PlainText;
import io.gossip.transport.aeron.driver.DriverEvents;
import io.gossip.transport.aeron.driver.DriverStorage;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Counts the errors of one transport and logs their text. Each distinct line is logged once a minute, and at most ten lines a minute in
 * all, because any host can provoke errors. Thread-safe.
 */
final class ErrorLog implements DriverEvents {
    static final int LINES_PER_PERIOD = 10;
    static final long PERIOD_NS = TimeUnit.MINUTES.toNanos(1);

    /** A log handler may block, which the node's thread must not. The thread ends when it is idle. */
    private static final Executor WRITER = new ThreadPoolExecutor(
            0,
            1,
            100,
            TimeUnit.MILLISECONDS,
            new ArrayBlockingQueue<>(256),
            ErrorLog::newThread,
            new ThreadPoolExecutor.DiscardPolicy());

    private final NodeAddress bind;
    private final AeronCounters counters;
    private final LongSupplier clock;
    private final Set<String> logged = new HashSet<>();
    private long periodEndNs = Long.MIN_VALUE;

    ErrorLog(final NodeAddress bind, final AeronCounters counters, final LongSupplier clock) {
        this.bind = bind;
        this.counters = counters;
        this.clock = clock;
    }

    private static Thread newThread(final Runnable work) {
        final Thread thread = new Thread(work, "gossip-aeron-log");
        thread.setDaemon(true);
        return thread;
    }

    @Override
    public void onDriverError(final Throwable error) {
        onError(AeronCounter.DRIVER_ERRORS, "Aeron reported an error", error);
    }

    @Override
    public void onConnectFailed(final RuntimeException error) {
        onError(AeronCounter.DRIVER_CONNECTS_FAILED, "cannot reconnect to the media driver", error);
    }

    void onError(final AeronCounter counter, final String fact, final Throwable cause) {
        counters.increment(counter);
        warn(fact + ", bind=" + bind + " cause=" + describe(cause));
    }

    /** Returns the text of an error, with the remedy if the driver has run out of space. A client receives that error only as text. */
    static String describe(final Throwable error) {
        final String text = error.toString();
        return text.contains("insufficient usable storage") ? text + "; " + DriverStorage.REMEDY : text;
    }

    void warn(final String text) {
        if (!tryAdmit(text)) {
            return;
        }
        try {
            WRITER.execute(() -> System.getLogger("io.gossip").log(System.Logger.Level.WARNING, PlainText.of(text)));
        } catch (final OutOfMemoryError e) {
            // The process can start no more threads. The error has been counted, and the node carries on.
        }
    }

    private synchronized boolean tryAdmit(final String text) {
        final long nowNs = clock.getAsLong();
        if (nowNs >= periodEndNs) {
            periodEndNs = nowNs + PERIOD_NS;
            logged.clear();
        }
        return logged.size() < LINES_PER_PERIOD && logged.add(text);
    }
}

package io.gossip.transport.aeron;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.gossip.spi.Arguments;
import io.gossip.transport.aeron.driver.CommandQueues;
import io.gossip.transport.aeron.driver.DriverFiles;
import io.gossip.transport.aeron.driver.DriverStorage;
import io.gossip.transport.aeron.driver.Pauses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.ShutdownSignalBarrier;

/**
 * A media driver in a process of its own, until it is told to end: Aeron's, with defaults for gossip and a patient start. What
 * a killed one has left counts as alive until its last heartbeat is old, and clients that still look at it may be in the way of
 * its removal; so a start that fails is tried again. The directory of a driver that lives is never touched. Every system
 * property of Aeron's driver is obeyed; the directory is {@code aeron.dir}. When somebody removes that under the driver, another one
 * starts in its place.
 */
public final class MediaDriverMain {
    private static final long TRY_AGAIN_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Besides the time-out after which a silent driver counts as dead. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(10);

    /** From one look at the driver's files to the next. */
    private static final long LOOK_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long MAX_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** Unless a system property says otherwise. */
    private static final String[][] DEFAULTS = {
        {"aeron.driver.timeout", "2000"},
        {"aeron.image.liveness.timeout", "2s"},
        {"aeron.publication.connection.timeout", "2s"},
        {"aeron.client.liveness.timeout", "5s"},
        {"aeron.term.buffer.sparse.file", "false"},
        {"aeron.low.file.store.warning.threshold", "0"},
        {"aeron.counters.buffer.length", Integer.toString(DriverStorage.countersLength())},
    };

    private MediaDriverMain() {}

    /**
     * Runs a media driver until the process is told to end.
     *
     * @param arguments none
     */
    public static void main(final String[] arguments) {
        if (Arguments.notNull(arguments, "arguments").length > 0) {
            System.err.println("the media driver takes system properties only, argument='" + arguments[0] + "'");
            System.exit(2);
        }
        for (final String[] property : DEFAULTS) {
            System.getProperties().putIfAbsent(property[0], property[1]);
        }
        boolean isNextNeeded = true;
        while (isNextNeeded) {
            isNextNeeded = run();
        }
    }

    /** @return whether another one has to take its place, since its directory was removed under it */
    private static boolean run() {
        final AtomicBoolean isWithoutFiles = new AtomicBoolean();
        try (ShutdownSignalBarrier barrier = new ShutdownSignalBarrier();
                MediaDriver driver = launch(barrier)) {
            DriverStorage.allocateLossReport(driver);
            watch(new DriverFiles(Path.of(driver.aeronDirectoryName())), () -> {
                isWithoutFiles.set(true);
                barrier.signal();
            });
            System.out.println("media driver started, aeronDirectory=" + driver.aeronDirectoryName());
            barrier.await();
            // Now: it may remove them itself when it closes.
            return isWithoutFiles.get();
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot allocate the loss report; " + DriverStorage.REMEDY, e);
        }
    }

    private static void watch(final DriverFiles files, final Runnable onceGone) {
        final Thread thread = new Thread(
                () -> {
                    while (files.areIntact()) {
                        LockSupport.parkNanos(LOOK_NS);
                    }
                    onceGone.run();
                },
                "gossip-aeron-watch");
        thread.setDaemon(true);
        thread.start();
    }

    private static MediaDriver launch(final ShutdownSignalBarrier barrier) {
        final long beginNs = System.nanoTime();
        while (true) {
            final MediaDriver.Context context = context(barrier);
            try {
                return MediaDriver.launch(context);
            } catch (final Exception e) {
                // IOExceptions, too, which Aeron does not declare.
                final long patienceNs = PATIENCE_NS + TimeUnit.MILLISECONDS.toNanos(context.driverTimeoutMs());
                if (System.nanoTime() - beginNs > patienceNs) {
                    throw e;
                }
                System.out.println("media driver waits for its directory and will retry, aeronDirectory="
                        + context.aeronDirectoryName() + " cause=" + e);
                LockSupport.parkNanos(TRY_AGAIN_NS);
            }
        }
    }

    private static MediaDriver.Context context(final ShutdownSignalBarrier barrier) {
        final MediaDriver.Context context = new MediaDriver.Context().terminationHook(barrier::signal);
        if (System.getProperty("aeron.threading.mode") == null) {
            context.threadingMode(ThreadingMode.SHARED);
        }
        if (System.getProperty("aeron.shared.idle.strategy") == null) {
            context.sharedIdleStrategy(new Pauses(MAX_PAUSE_NS));
        }
        CommandQueues.enlarge(context);
        return context;
    }
}

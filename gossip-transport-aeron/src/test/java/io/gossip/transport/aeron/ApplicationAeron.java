package io.gossip.transport.aeron;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/** A driver and a client as an application creates them, each with a thread of its own. */
final class ApplicationAeron implements AutoCloseable {
    /** Long enough for a loaded machine. */
    private static final long TIMEOUT_S = 60;

    private final List<Throwable> errors = new CopyOnWriteArrayList<>();
    private final MediaDriver driver;
    private volatile Aeron client;

    ApplicationAeron(final Path directory) {
        driver = MediaDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(directory.toString())
                .threadingMode(ThreadingMode.SHARED)
                .timerIntervalNs(TimeUnit.MILLISECONDS.toNanos(100))
                .publicationLingerTimeoutNs(TimeUnit.MILLISECONDS.toNanos(200))
                .clientLivenessTimeoutNs(TimeUnit.SECONDS.toNanos(TIMEOUT_S))
                .publicationUnblockTimeoutNs(TimeUnit.SECONDS.toNanos(2 * TIMEOUT_S))
                .errorHandler(error -> {})
                .dirDeleteOnShutdown(true));
        connect();
    }

    /** Replaces the client, which the caller has closed. */
    void connect() {
        client = Aeron.connect(context());
    }

    Aeron.Context context() {
        return new Aeron.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .driverTimeoutMs(TimeUnit.SECONDS.toMillis(TIMEOUT_S))
                .idleStrategy(new SleepingMillisIdleStrategy(1))
                .errorHandler(errors::add);
    }

    Aeron client() {
        return client;
    }

    /** Returns what the client's error handler has received. */
    List<Throwable> errors() {
        return errors;
    }

    /** Returns the labels of the driver's counters that contain a text. Every publication, image and announcement has some. */
    List<String> counters(final String text) {
        final List<String> labels = new ArrayList<>();
        client.countersReader().forEach((final int id, final String label) -> {
            if (label.contains(text)) {
                labels.add(label);
            }
        });
        return labels;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(client, driver);
    }
}

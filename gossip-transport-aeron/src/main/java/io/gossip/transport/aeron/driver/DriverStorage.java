package io.gossip.transport.aeron.driver;

import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.reports.LossReportUtil;
import io.gossip.spi.TransportException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.List;

/**
 * Keeps a full file system from crashing the JVM. A write to a mapped page that cannot be allocated raises {@code SIGBUS}, so all pages
 * of a driver's files are allocated when the file is created.
 */
public final class DriverStorage {
    /** What to do when a driver has run out of space. */
    public static final String REMEDY = "free some space, enlarge the file system (docker run --shm-size),"
            + " or choose another one with the option embeddedDirectory or the driver's aeron.dir";

    /** A counter takes 128 bytes. A publication and its image have nine or ten, so a full mesh of 32 nodes needs 10,000. */
    private static final int WANTED_COUNTERS_LENGTH = 2 << 20;

    private DriverStorage() {}

    /** {@return the length of the buffer for the values of a driver's counters} Aeron 1.48 refuses less than 8 MiB. */
    public static int countersLength() {
        // Before 1.49 the default is also the minimum. The compiler would inline the constants of another version.
        for (final String name :
                List.of("COUNTERS_VALUES_BUFFER_LENGTH_MIN", "COUNTERS_VALUES_BUFFER_LENGTH_DEFAULT")) {
            try {
                return Math.max(
                        WANTED_COUNTERS_LENGTH,
                        Configuration.class.getField(name).getInt(null));
            } catch (final ReflectiveOperationException e) {
                // This version lacks the constant.
            }
        }
        return WANTED_COUNTERS_LENGTH;
    }

    /** Each counter has four times as much metadata as value. The other buffers, the loss report and a few publications take 8 MiB. */
    private static long requiredLength() {
        return 5L * countersLength() + (8 << 20);
    }

    /** Throws a {@link TransportException} if an embedded driver does not fit into the directory. */
    static void requireSpace(final Path parent) {
        final long usable = parent.toFile().getUsableSpace();
        if (usable < requiredLength() && parent.toFile().getTotalSpace() > 0) {
            throw outOfSpace(parent, null);
        }
    }

    static TransportException outOfSpace(final Path parent, final Throwable cause) {
        return new TransportException(
                "not enough space for the media driver, embeddedDirectory=" + parent + " usable="
                        + parent.toFile().getUsableSpace() + " required=" + requiredLength() + "; " + REMEDY,
                cause);
    }

    /**
     * Allocates the loss report, which Aeron always creates as a sparse file.
     *
     * @param driver a driver that has just started, so that its report is empty
     * @throws IOException if the file system is full
     */
    public static void allocateLossReport(final MediaDriver driver) throws IOException {
        try (RandomAccessFile report = new RandomAccessFile(LossReportUtil.file(driver.aeronDirectoryName()), "rw")) {
            report.write(new byte[Math.toIntExact(report.length())]);
        }
    }
}

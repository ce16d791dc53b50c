package io.gossip.transport.aeron.driver;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.reports.LossReportUtil;
import io.gossip.spi.TransportException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;

/**
 * Keeps a full file system from crashing the JVM. A write to a mapped page that cannot be allocated raises {@code SIGBUS}, so all pages
 * of a driver's files are allocated when the file is created.
 */
public final class DriverStorage {
    /** What to do when a driver has run out of space. */
    public static final String REMEDY = "free some space, enlarge the file system (docker run --shm-size),"
            + " or choose another one with the option embeddedDirectory or the driver's aeron.dir";

    /** The control file and the loss report of an embedded driver, and a few publications. */
    private static final long REQUIRED_LENGTH = 18L << 20;

    private DriverStorage() {}

    /** Throws a {@link TransportException} if an embedded driver does not fit into the directory. */
    static void requireSpace(final Path parent) {
        final long usable = parent.toFile().getUsableSpace();
        if (usable < REQUIRED_LENGTH && parent.toFile().getTotalSpace() > 0) {
            throw outOfSpace(parent, null);
        }
    }

    static TransportException outOfSpace(final Path parent, final Throwable cause) {
        return new TransportException(
                "not enough space for the media driver, embeddedDirectory=" + parent + " usable="
                        + parent.toFile().getUsableSpace() + " required=" + REQUIRED_LENGTH + "; " + REMEDY,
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

package io.gossip.transport.aeron.driver;

import java.io.File;
import java.nio.file.Path;

/**
 * Polls {@link DriverFiles} without allocating while the directory's modification time is unchanged. Not thread-safe.
 */
final class FilesWatch {
    /** The coarsest timestamps of any file system. A second change within this time may be invisible. */
    private static final long TIMESTAMP_RESOLUTION_MS = 2_000;

    private static final long NEVER = -1;

    private final File directory;
    private final DriverFiles files;
    private long checkedModifiedMs = NEVER;
    private boolean areIntact;

    FilesWatch(final Path directory, final DriverFiles files) {
        this.directory = directory.toFile();
        this.files = files;
    }

    /** Returns the result of {@link DriverFiles#areIntact}, which may be cached. */
    boolean areIntact() {
        // Unlike the methods of Files, this one does not allocate.
        final long modifiedMs = directory.lastModified();
        if (modifiedMs != checkedModifiedMs) {
            areIntact = files.areIntact();
            checkedModifiedMs = System.currentTimeMillis() - modifiedMs > TIMESTAMP_RESOLUTION_MS ? modifiedMs : NEVER;
        }
        return areIntact;
    }
}

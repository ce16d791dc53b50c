package io.gossip.transport.aeron.driver;

import io.aeron.CncFileDescriptor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Detects that a running driver's files have been deleted, for example by systemd at logout or by a cleaner of temporary files. Existing
 * mappings and the heartbeat survive that, but the driver can accept no new stream or client, so it counts as dead. Immutable.
 */
public final class DriverFiles {
    /** The directories of the log buffers. */
    private static final String[] FOLDERS = {"publications", "images"};

    private final Path cncFile;
    private final Object identity;
    private final List<Path> folders = new ArrayList<>(FOLDERS.length);

    /** @param directory the directory of a running driver */
    public DriverFiles(final Path directory) {
        cncFile = directory.resolve(CncFileDescriptor.CNC_FILE);
        identity = identityOrNull(cncFile);
        for (final String name : FOLDERS) {
            final Path folder = directory.resolve(name);
            if (Files.isDirectory(folder)) {
                folders.add(folder);
            }
        }
    }

    /** Returns the file key, or null if the file is missing or the file system has no keys. */
    static Object identityOrNull(final Path file) {
        try {
            return identity(file);
        } catch (final IOException e) {
            return null;
        }
    }

    private static Object identity(final Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    }

    /** {@return false if a file is missing, or has been replaced by another driver} */
    public boolean areIntact() {
        try {
            if (!Objects.equals(identity, identity(cncFile))) {
                return false;
            }
        } catch (final NoSuchFileException e) {
            return false;
        } catch (final IOException e) {
            // The error may be temporary.
            return true;
        }
        for (final Path folder : folders) {
            if (!Files.isDirectory(folder)) {
                return false;
            }
        }
        return true;
    }
}

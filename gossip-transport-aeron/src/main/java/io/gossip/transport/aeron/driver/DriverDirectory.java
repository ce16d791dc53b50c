package io.gossip.transport.aeron.driver;

import io.gossip.store.file.ProcessLock;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * The directory of one embedded driver, {@code gossip-aeron-PID-NUMBER}, and beside it a file with {@code .lock} behind that
 * name, which this process holds a lock on. The lock goes with the process, however that ends, so what a killed one has left
 * behind is found and removed by the next one. The folder may be for all users: what another one has made there is passed over, and no
 * link is followed. Called under the lock of {@link EmbeddedDriver}.
 */
final class DriverDirectory {
    private static final Path SHARED_MEMORY = Path.of("/dev/shm");
    private static final String PREFIX = "gossip-aeron-";
    private static final String SUFFIX = ".lock";

    private final Path path;
    private final Path lockFile;
    private final ProcessLock lock;
    private final Object identity;

    private DriverDirectory(final Path path, final Path lockFile, final ProcessLock lock) {
        this.path = path;
        this.lockFile = lockFile;
        this.lock = lock;
        this.identity = DriverFiles.identityOrNull(lockFile);
    }

    /** @return memory where the system offers it as files, else the folder for temporary files */
    static Path defaultParent() {
        return Files.isWritable(SHARED_MEMORY) ? SHARED_MEMORY : Path.of(System.getProperty("java.io.tmpdir"));
    }

    /**
     * @return one that no other driver has, not made yet
     * @throws IOException when the folder is not there, or nothing can be written to it
     */
    static DriverDirectory take(final Path parent) throws IOException {
        final String stem = PREFIX + ProcessHandle.current().pid() + "-";
        for (int number = 1; ; number++) {
            final Path lockFile = parent.resolve(stem + number + SUFFIX);
            final ProcessLock lock = lockOrNull(lockFile);
            if (lock != null) {
                final DriverDirectory taken = new DriverDirectory(parent.resolve(stem + number), lockFile, lock);
                if (taken.isFree()) {
                    return taken;
                }
                taken.remove();
            }
        }
    }

    /** @return null when another driver has it, or another user: then it is there and cannot be opened */
    private static ProcessLock lockOrNull(final Path file) throws IOException {
        final boolean wasThere = Files.exists(file, LinkOption.NOFOLLOW_LINKS);
        if (Files.isSymbolicLink(file)) {
            return null;
        }
        try {
            return ProcessLock.tryTake(file);
        } catch (final IOException e) {
            if (wasThere) {
                return null;
            }
            Files.deleteIfExists(file);
            throw e;
        }
    }

    /** What an earlier process of the same number has left can be removed, unless it was another user's. */
    private boolean isFree() {
        delete(path);
        // Somebody who swept may have removed the lock file just before it was locked: others would not see that lock.
        return !Files.exists(path, LinkOption.NOFOLLOW_LINKS) && Files.exists(lockFile);
    }

    /** Removes what processes that are gone have left; what cannot be looked at or removed stays. */
    static void sweep(final Path parent) {
        try (DirectoryStream<Path> all = Files.newDirectoryStream(parent, PREFIX + "*" + SUFFIX)) {
            for (final Path lockFile : all) {
                sweepOne(lockFile);
            }
        } catch (final IOException e) {
            // Nothing can be listed: taking a directory says so, if that fails as well.
        }
    }

    private static void sweepOne(final Path lockFile) throws IOException {
        final ProcessLock lock = lockOrNull(lockFile);
        if (lock != null) {
            final String name = lockFile.getFileName().toString();
            new DriverDirectory(
                            lockFile.resolveSibling(name.substring(0, name.length() - SUFFIX.length())), lockFile, lock)
                    .remove();
        }
    }

    Path path() {
        return path;
    }

    /** What is in there, packets among it, is for this user alone: all clients of the driver are in this process. */
    void closeToOthers() throws IOException {
        if (path.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx------"));
        }
    }

    /** Removes it and all that is in it, and lets go of its name. */
    void remove() {
        final Object present = DriverFiles.identityOrNull(lockFile);
        // Else somebody has removed it under this process, and another one of the same number, in another container,
        // has made its own.
        if (present == null || present.equals(identity)) {
            delete(path);
            delete(lockFile);
        }
        lock.close();
    }

    /** Removes what can be removed, and never what a link leads to. */
    private static void delete(final Path tree) {
        try {
            Files.walkFileTree(tree, new Deletion());
        } catch (final IOException e) {
            // It stays, and the next process tries again.
        }
    }

    /** Goes on where something stays. */
    private static final class Deletion extends SimpleFileVisitor<Path> {
        @Override
        public FileVisitResult visitFile(final Path file, final BasicFileAttributes attributes) {
            return tryDelete(file);
        }

        @Override
        public FileVisitResult visitFileFailed(final Path file, final IOException failure) {
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult postVisitDirectory(final Path directory, final IOException failure) {
            return tryDelete(directory);
        }

        private static FileVisitResult tryDelete(final Path path) {
            try {
                Files.deleteIfExists(path);
            } catch (final IOException e) {
                // Others may go.
            }
            return FileVisitResult.CONTINUE;
        }
    }
}

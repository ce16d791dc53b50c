package io.gossip.store.journal;

import io.gossip.spi.file.Uninterrupted;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** The calls to a file system whose order matters. One real implementation; tests let calls fail and record them. */
interface Disk {
    /** The file system as it is. */
    Disk REAL = new Disk() {
        @Override
        public FileChannel open(final Path path, final OpenOption... options) throws IOException {
            final Set<OpenOption> all = Set.of(options);
            if (!all.contains(StandardOpenOption.CREATE) || !isPosix(path)) {
                return FileChannel.open(path, options);
            }
            // One that a crash has left may be open to others.
            Files.deleteIfExists(path);
            return FileChannel.open(
                    path, all, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        }

        @Override
        public void replace(final Path from, final Path to) throws IOException {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        }

        @Override
        public void link(final Path file, final Path name) throws IOException {
            Files.createLink(name, file);
        }

        @Override
        public void forceDirectory(final Path directory) throws IOException {
            if (isPosix(directory)) {
                Uninterrupted.call(() -> {
                    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
                        channel.force(true);
                        return null;
                    }
                });
            } // else directories cannot be opened, and their entries are the file system's own business
        }
    };

    private static boolean isPosix(final Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    /** What it creates only its user can read. */
    FileChannel open(Path path, OpenOption... options) throws IOException;

    /** In one step: whoever opens the name finds the one file or the other. */
    void replace(Path from, Path to) throws IOException;

    /**
     * Gives a file another name besides.
     *
     * @throws UnsupportedOperationException where files have one name
     */
    void link(Path file, Path name) throws IOException;

    /** Removes a name, if it exists. */
    default void delete(final Path path) throws IOException {
        Files.deleteIfExists(path);
    }

    /** Reads the attributes of a file without opening it. */
    default BasicFileAttributes attributes(final Path path) throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class);
    }

    /** Makes the names in the directory durable. */
    void forceDirectory(Path directory) throws IOException;
}

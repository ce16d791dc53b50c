package io.gossip.store.journal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/** Distinguishes an open file from another one that has taken its name. Never opens the file, which would release its locks. */
final class FileIdentity {
    /** The result of {@link #lengthAt} for a file that was deleted, moved or replaced. */
    static final long GONE = -1;

    private final Disk disk;
    private final BasicFileAttributes original;

    /** Null if the file system has no inode numbers. */
    private final Object inode;

    private BasicFileAttributes lastSeen;

    private FileIdentity(final Disk disk, final Path path) throws IOException {
        this.disk = disk;
        this.original = disk.attributes(path);
        this.inode = inodeOrNull(path);
        this.lastSeen = original;
    }

    /** {@return the identity of the file that has this name now} */
    static FileIdentity of(final Disk disk, final Path path) throws IOException {
        return new FileIdentity(disk, path);
    }

    private static Object inodeOrNull(final Path path) throws IOException {
        return path.getFileSystem().supportedFileAttributeViews().contains("unix")
                ? Files.getAttribute(path, "unix:ino")
                : null;
    }

    /** {@return the length of this file if the path leads to it, otherwise {@link #GONE}} */
    long lengthAt(final Path path) throws IOException {
        try {
            final BasicFileAttributes attributes = disk.attributes(path);
            if (!isSame(attributes)) {
                return GONE;
            }
            lastSeen = attributes;
            return attributes.size();
        } catch (final NoSuchFileException e) {
            return GONE;
        }
    }

    /**
     * Returns whether the path leads to this file's inode number on any device, as it does after a remount. A new file can reuse the number,
     * so an empty file must also have kept its time. The caller must check the content of any other.
     */
    boolean isOnAnyDeviceAt(final Path path) throws IOException {
        try {
            return inode != null
                    && inode.equals(inodeOrNull(path))
                    && (original.size() > 0
                            || lastSeen.lastModifiedTime()
                                    .equals(disk.attributes(path).lastModifiedTime()));
        } catch (final NoSuchFileException e) {
            return false;
        }
    }

    private boolean isSame(final BasicFileAttributes now) {
        if (original.fileKey() != null) {
            return original.fileKey().equals(now.fileKey());
        }
        // Windows has no file keys. The time identifies the empty lock file, which is never written.
        return original.size() > 0 || original.lastModifiedTime().equals(now.lastModifiedTime());
    }
}

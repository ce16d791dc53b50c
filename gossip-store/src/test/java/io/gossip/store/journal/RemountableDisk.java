package io.gossip.store.journal;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.List;

/** The real disk with a device number that a test can change, because a real mount needs root. */
final class RemountableDisk implements Disk {
    private int device;

    private record Attributes(
            Object fileKey,
            long size,
            FileTime lastModifiedTime,
            FileTime lastAccessTime,
            FileTime creationTime,
            boolean isRegularFile,
            boolean isDirectory,
            boolean isSymbolicLink,
            boolean isOther)
            implements BasicFileAttributes {}

    /** Changes the key of every file. */
    void remount() {
        device++;
    }

    @Override
    public BasicFileAttributes attributes(final Path path) throws IOException {
        final BasicFileAttributes real = REAL.attributes(path);
        return new Attributes(
                List.of(device, real.fileKey()),
                real.size(),
                real.lastModifiedTime(),
                real.lastAccessTime(),
                real.creationTime(),
                real.isRegularFile(),
                real.isDirectory(),
                real.isSymbolicLink(),
                real.isOther());
    }

    @Override
    public FileChannel open(final Path path, final OpenOption... options) throws IOException {
        return REAL.open(path, options);
    }

    @Override
    public void replace(final Path from, final Path to) throws IOException {
        REAL.replace(from, to);
    }

    @Override
    public void link(final Path file, final Path name) throws IOException {
        REAL.link(file, name);
    }

    @Override
    public void forceDirectory(final Path directory) throws IOException {
        REAL.forceDirectory(directory);
    }
}

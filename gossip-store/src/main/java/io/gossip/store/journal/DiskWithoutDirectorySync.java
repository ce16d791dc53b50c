package io.gossip.store.journal;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * A disk whose file system cannot sync directories, such as some network and virtual machine file systems. File contents are still
 * forced, but the file system decides when a rename becomes durable.
 */
record DiskWithoutDirectorySync(Disk disk) implements Disk {

    /**
     * Returns the disk itself if it can sync that directory, and a wrapper otherwise. This is probed once at the start, because a
     * later exception would not tell an unsupported operation from a real failure.
     */
    static Disk wrapIfNeeded(final Path directory, final Disk disk) {
        try {
            disk.forceDirectory(directory);
            return disk;
        } catch (final IOException e) {
            return new DiskWithoutDirectorySync(disk);
        }
    }

    @Override
    public FileChannel open(final Path path, final OpenOption... options) throws IOException {
        return disk.open(path, options);
    }

    @Override
    public void replace(final Path from, final Path to) throws IOException {
        disk.replace(from, to);
    }

    @Override
    public void link(final Path file, final Path name) throws IOException {
        disk.link(file, name);
    }

    @Override
    public BasicFileAttributes attributes(final Path path) throws IOException {
        return disk.attributes(path);
    }

    @Override
    public void forceDirectory(final Path directory) {
        // Not supported by this file system.
    }
}

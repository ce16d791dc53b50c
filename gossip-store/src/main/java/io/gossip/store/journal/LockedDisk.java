package io.gossip.store.journal;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;

/**
 * A disk that resolves names only while the directory's lock file is the one that this node has locked. Once that file is deleted or
 * replaced, another process may own the directory, and its files must not be overwritten.
 */
final class LockedDisk implements Disk {
    private final Disk disk;
    private final Path lockFile;
    private final FileIdentity identity;

    /** Creates a disk for a directory whose lock the caller has just taken. */
    LockedDisk(final Disk disk, final Path directory) throws IOException {
        this.disk = disk;
        this.lockFile = directory.resolve(JournalDescriptor.LOCK_FILE);
        this.identity = FileIdentity.of(lockFile);
    }

    /** Throws unless the directory still is this node's. */
    void checkLock() throws IOException {
        if (identity.lengthAt(lockFile) == FileIdentity.GONE) {
            throw new IOException("the directory or its " + JournalDescriptor.LOCK_FILE
                    + " was deleted or replaced; move it back, or restart the node");
        }
    }

    @Override
    public FileChannel open(final Path path, final OpenOption... options) throws IOException {
        checkLock();
        return disk.open(path, options);
    }

    @Override
    public void replace(final Path from, final Path to) throws IOException {
        checkLock();
        disk.replace(from, to);
    }

    @Override
    public void link(final Path file, final Path name) throws IOException {
        checkLock();
        disk.link(file, name);
    }

    @Override
    public void delete(final Path path) throws IOException {
        checkLock();
        disk.delete(path);
    }

    @Override
    public void forceDirectory(final Path directory) throws IOException {
        disk.forceDirectory(directory);
    }
}

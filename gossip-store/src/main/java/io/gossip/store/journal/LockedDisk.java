package io.gossip.store.journal;

import io.gossip.store.file.ProcessLock;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.Queue;

/**
 * A disk that resolves names only while the directory's lock file is the one that this node has locked. Once that file is deleted or
 * replaced, another process may own the directory, and its files must not be overwritten.
 *
 * <p>A cleanup by age deletes the lock file first, because that is never written. The lock is then taken again if the journal still is
 * this node's file, which any other owner would have replaced. Not thread-safe.
 */
final class LockedDisk implements Disk {
    private final Disk disk;
    private final Path lockFile;
    private final Path journalFile;
    private final Queue<String> warnings;
    private ProcessLock lock;

    /** Null while no lock is held. */
    private FileIdentity identity;

    /** Null before the first rewrite, and once the directory may have had another owner. */
    private FileIdentity journal;

    /** Creates a disk for a directory whose lock the caller has just taken. */
    LockedDisk(final Disk disk, final Path directory, final ProcessLock lock, final Queue<String> warnings)
            throws IOException {
        this.lock = lock;
        this.warnings = warnings;
        this.journalFile = directory.resolve(JournalDescriptor.STATE_FILE);
        this.disk = disk;
        this.lockFile = directory.resolve(JournalDescriptor.LOCK_FILE);
        this.identity = FileIdentity.of(lockFile);
    }

    /** Throws unless the directory still is this node's. */
    void checkLock() throws IOException {
        if (!isAt(identity, lockFile) && !tryLockAgain()) {
            journal = null;
            throw new IOException("the directory or its " + JournalDescriptor.LOCK_FILE
                    + " was deleted or replaced; move it back, or restart the node");
        }
    }

    private boolean tryLockAgain() throws IOException {
        if (!Files.notExists(lockFile) || !isAt(journal, journalFile)) {
            return false;
        }
        identity = null;
        lock.close();
        final ProcessLock next = ProcessLock.tryTake(lockFile);
        if (next == null) {
            return false;
        }
        lock = next;
        // Another process may have come and gone since the first check.
        if (!isAt(journal, journalFile)) {
            lock.close();
            return false;
        }
        identity = FileIdentity.of(lockFile);
        warnings.add("the lock file of a running node was deleted, and is created again, path=" + lockFile
                + "; exclude the directory from cleanups");
        return true;
    }

    private static boolean isAt(final FileIdentity fileOrNull, final Path path) throws IOException {
        return fileOrNull != null && fileOrNull.lengthAt(path) != FileIdentity.GONE;
    }

    /** Releases the directory. */
    void unlock() {
        journal = null;
        lock.close();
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
        if (to.equals(journalFile)) {
            journal = FileIdentity.of(to);
        }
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

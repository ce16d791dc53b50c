package io.gossip.store.journal;

import io.gossip.spi.file.Uninterrupted;
import io.gossip.store.file.ProcessLock;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.Queue;

/**
 * A disk that resolves names only while the directory's lock file is the one that this node has locked. Once that file is deleted or
 * replaced, another process may own the directory, and its files must not be overwritten.
 *
 * <p>A cleanup by age deletes the lock file first, because that is never written. A remount keeps the files, but changes their device
 * and can end the lock. In both cases the lock is taken again if the journal still is this node's file, which any other owner would have
 * replaced. Not thread-safe.
 */
final class LockedDisk implements Disk {
    private final Disk disk;
    private final Path lockFile;
    private final Path journalFile;
    private final Queue<String> warnings;
    private ProcessLock lock;

    private boolean isLocked = true;

    /** The lock file that this node has locked last. */
    private FileIdentity identity;

    /** Null before the first rewrite, and once the directory is released. */
    private FileIdentity journal;

    /** The start of this node's journal, up to the end of its salt. */
    private byte[] journalStart;

    /** Whether a check has failed since the last rewrite. Another process may then hold a lock file that has been deleted too. */
    private boolean wasLost;

    /** Creates a disk for a directory whose lock the caller has just taken. */
    LockedDisk(final Disk disk, final Path directory, final ProcessLock lock, final Queue<String> warnings)
            throws IOException {
        this.lock = lock;
        this.warnings = warnings;
        this.journalFile = directory.resolve(JournalDescriptor.STATE_FILE);
        this.disk = disk;
        this.lockFile = directory.resolve(JournalDescriptor.LOCK_FILE);
        this.identity = FileIdentity.of(disk, lockFile);
    }

    /** Throws unless the directory still is this node's. */
    void checkLock() throws IOException {
        if (!(isLocked && identity.lengthAt(lockFile) != FileIdentity.GONE) && !tryLockAgain()) {
            wasLost = true;
            throw new IOException("the directory or its " + JournalDescriptor.LOCK_FILE
                    + " was deleted or replaced; move it back, or restart the node");
        }
    }

    private boolean tryLockAgain() throws IOException {
        final boolean isRemounted = identity.isOnAnyDeviceAt(lockFile);
        final boolean isDeleted = !wasLost && Files.notExists(lockFile);
        if (!(isRemounted || isDeleted) || !hasOwnJournal(isRemounted)) {
            return false;
        }
        isLocked = false;
        lock.close();
        final ProcessLock next = ProcessLock.tryTake(lockFile);
        if (next == null) {
            return false;
        }
        lock = next;
        // Another process may have come and gone since the first check.
        if (!hasOwnJournal(isRemounted)) {
            lock.close();
            return false;
        }
        identity = FileIdentity.of(disk, lockFile);
        isLocked = true;
        warnings.add(
                isRemounted
                        ? "the volume of a running node was mounted again, and its lock is taken again, path="
                                + lockFile
                        : "the lock file of a running node was deleted, and is created again, path=" + lockFile
                                + "; exclude the directory from cleanups");
        return true;
    }

    private boolean hasOwnJournal(final boolean isRemounted) throws IOException {
        if (journal == null) {
            return false;
        }
        return isRemounted
                ? journal.isOnAnyDeviceAt(journalFile) && Arrays.equals(journalStart, readJournalStart())
                : journal.lengthAt(journalFile) != FileIdentity.GONE;
    }

    private byte[] readJournalStart() throws IOException {
        return Uninterrupted.call(() -> {
            try (InputStream in = Files.newInputStream(journalFile)) {
                return in.readNBytes(JournalDescriptor.HEADER_SALT_OFFSET + Long.BYTES);
            }
        });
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
            journal = FileIdentity.of(disk, to);
            journalStart = readJournalStart();
            wasLost = false;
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
    public BasicFileAttributes attributes(final Path path) throws IOException {
        return disk.attributes(path);
    }

    @Override
    public void forceDirectory(final Path directory) throws IOException {
        disk.forceDirectory(directory);
    }
}

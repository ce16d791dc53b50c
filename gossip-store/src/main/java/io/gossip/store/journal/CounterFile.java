package io.gossip.store.journal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.random.RandomGenerator;

/**
 * Stores the highest generation counter. The file is replaced atomically by a preallocated spare of the same length, so a generation
 * can start while the disk is full. The replaced file becomes the next spare. Not thread-safe.
 *
 * <p><b>Invariant.</b> The current file is never written in place.
 */
final class CounterFile {
    private final Path path;
    private final Path spare;
    /** A temporary link to the replaced file, until that becomes the spare. */
    private final Path former;

    private final JournalOwner owner;
    private final Disk disk;
    private final RandomGenerator random;
    private final EntryEncoder entries = new EntryEncoder();
    private final long length;
    private boolean isSpareChecked;
    private boolean hasSpare;

    CounterFile(final Path directory, final JournalOwner owner, final Disk disk, final RandomGenerator random) {
        this.path = directory.resolve(JournalDescriptor.COUNTER_FILE);
        this.spare = directory.resolve(JournalDescriptor.SPARE_FILE);
        this.former = directory.resolve(JournalDescriptor.SPARE_FILE + JournalDescriptor.UNFINISHED);
        this.owner = owner;
        this.disk = disk;
        this.random = random;
        this.length = (long) JournalHeader.encode(owner, 0).limit()
                + JournalDescriptor.RECORD_HEADER_LENGTH
                + entries.counter(0).length();
    }

    /** Finds the spare file that an earlier process has left. */
    private void findSpare() throws IOException {
        if (isSpareChecked || Files.notExists(path)) {
            return;
        }
        if (Files.exists(former) && Files.notExists(spare)) {
            // That process ended before it had renamed the file.
            disk.replace(former, spare);
        }
        hasSpare = Files.exists(spare) && !Files.isSameFile(spare, path);
        isSpareChecked = true;
    }

    /** Returns false if the file was deleted or truncated. If the spare was, {@link #keepSpare} makes a new one. */
    boolean isInPlace() {
        checkSpare();
        return hasLength(path);
    }

    /** A spare of another length is left from a former cluster id. */
    private void checkSpare() {
        hasSpare = hasSpare && hasLength(spare);
    }

    private boolean hasLength(final Path file) {
        try {
            return Files.size(file) == length;
        } catch (final IOException e) {
            return false;
        }
    }

    /** Returns when the counter is on disk. */
    void write(final long counter) throws IOException {
        findSpare();
        checkSpare();
        final long salt = random.nextLong();
        try (JournalFile file = hasSpare
                ? JournalFile.over(disk, path, spare, owner, salt)
                : JournalFile.create(disk, path, owner, salt)) {
            file.append(entries.clear().counter(counter));
            final boolean isKept = hasSpare && tryKeepFormer();
            hasSpare = false; // even if the move fails
            isSpareChecked = true;
            file.moveToName();
            if (isKept) {
                disk.replace(former, spare);
                hasSpare = true;
            }
        }
    }

    /** Without hard links the replaced file is deleted, which frees the space for a new spare. */
    private boolean tryKeepFormer() throws IOException {
        disk.delete(former);
        try {
            disk.link(path, former);
            return true;
        } catch (final IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    /** Makes a spare file, unless there is one. */
    void keepSpare() throws IOException {
        if (!hasSpare) {
            // Either may be a hard link to the current file.
            disk.delete(former);
            disk.delete(spare);
            try (JournalFile file = JournalFile.create(disk, spare, owner, random.nextLong())) {
                file.append(entries.clear().counter(0));
                file.moveToName();
            }
            hasSpare = true;
        }
    }
}

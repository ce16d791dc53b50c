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

    private final BasicFileAttributes original;

    private FileIdentity(final BasicFileAttributes original) {
        this.original = original;
    }

    /** {@return the identity of the file that has this name now} */
    static FileIdentity of(final Path path) throws IOException {
        return new FileIdentity(Files.readAttributes(path, BasicFileAttributes.class));
    }

    /** {@return the length of this file if the path leads to it, otherwise {@link #GONE}} */
    long lengthAt(final Path path) throws IOException {
        try {
            final BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
            return isSame(attributes) ? attributes.size() : GONE;
        } catch (final NoSuchFileException e) {
            return GONE;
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

package io.gossip.store.journal;

import io.gossip.JournalException;
import io.gossip.spi.file.Uninterrupted;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A file being written: first under another name, then, forced to disk as a whole, under its own, and appended to from
 * there. A crash at any point leaves the file that was there before, or this one. One thread.
 */
final class JournalFile implements AutoCloseable {
    private final Disk disk;
    private final Path path;
    private final RecordFrame frame;
    private final long salt;
    private final ByteBuffer saltOnDisk = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);

    // Created once, so that an append allocates nothing.
    private final Uninterrupted.Call<Void> writeCall = this::writePending;
    private final Uninterrupted.Call<Void> forceCall = this::forceChannel;
    private final Uninterrupted.Call<Boolean> lengthCall = () -> channel().size() == length();
    private ByteBuffer pending;

    /** Null until the file has its name. */
    private FileIdentity identity;

    private FileChannel channel;
    /** Where it is now. */
    private Path name;

    private long length;

    private JournalFile(
            final Disk disk, final Path path, final Path unfinished, final FileChannel channel, final long salt) {
        this.disk = disk;
        this.path = path;
        this.channel = channel;
        this.name = unfinished;
        this.salt = salt;
        this.frame = new RecordFrame(salt);
    }

    /**
     * @param salt of this file alone
     * @return a file with a header, not under its name yet
     * @throws IOException when the disk does not take it; nothing is left open
     */
    static JournalFile create(final Disk disk, final Path path, final JournalOwner owner, final long salt)
            throws IOException {
        final Path unfinished = path.resolveSibling(path.getFileName() + JournalDescriptor.UNFINISHED);
        return begin(
                disk,
                path,
                unfinished,
                owner,
                salt,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE);
    }

    /**
     * The same in the place of what is in another file, which needs no room on the disk as far as that goes.
     *
     * @param spare is there; takes the name in the end
     */
    static JournalFile over(
            final Disk disk, final Path path, final Path spare, final JournalOwner owner, final long salt)
            throws IOException {
        return begin(disk, path, spare, owner, salt, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    private static JournalFile begin(
            final Disk disk,
            final Path path,
            final Path unfinished,
            final JournalOwner owner,
            final long salt,
            final OpenOption... options)
            throws IOException {
        final JournalFile file = new JournalFile(disk, path, unfinished, disk.open(unfinished, options), salt);
        try {
            file.write(JournalHeader.encode(owner, salt));
            return file;
        } catch (final Throwable e) {
            file.close();
            throw e;
        }
    }

    /** Writes the entries as one record, not forced yet; none are no record. */
    void append(final EntryEncoder entries) throws IOException {
        final int bodyLength = entries.length();
        if (bodyLength > JournalDescriptor.MAX_BODY_LENGTH) {
            throw new JournalException("record too long, path=" + path + " length=" + bodyLength);
        }
        if (bodyLength > 0) {
            write(entries.toRecord(frame, length));
        }
    }

    private void write(final ByteBuffer bytes) throws IOException {
        pending = bytes;
        try {
            Uninterrupted.call(writeCall);
        } finally {
            pending = null;
        }
        length += bytes.limit();
    }

    private Void writePending() throws IOException {
        final FileChannel open = channel();
        pending.rewind();
        while (pending.hasRemaining()) {
            open.write(pending, length + pending.position());
        }
        return null;
    }

    /** An interrupt closes it in the middle of a call, which is made again then. */
    private FileChannel channel() throws IOException {
        if (!channel.isOpen()) {
            channel = disk.open(name, StandardOpenOption.READ, StandardOpenOption.WRITE);
        }
        return channel;
    }

    /** Returns when all that was written is on disk. */
    void force() throws IOException {
        Uninterrupted.call(forceCall);
    }

    private Void forceChannel() throws IOException {
        final boolean isNewFile = identity == null;
        channel().force(isNewFile);
        return null;
    }

    /** Puts it in the place of the one before, durably. */
    void moveToName() throws IOException {
        force();
        disk.replace(name, path);
        name = path;
        identity = FileIdentity.of(disk, path);
        disk.forceDirectory(path.getParent());
    }

    /** Returns false if another program has changed the length of the open file. Does not allocate. */
    boolean hasOwnLength() throws IOException {
        return Uninterrupted.call(lengthCall);
    }

    /** Copying another file over this one keeps its identity, and may keep its length. */
    private boolean hasOwnSalt() throws IOException {
        return channel().read(saltOnDisk.clear(), JournalDescriptor.HEADER_SALT_OFFSET) == Long.BYTES
                && saltOnDisk.getLong(0) == salt;
    }

    /** Returns whether the next start would read what was written to this file. */
    boolean isInPlace() throws IOException {
        // Without file keys, the length reveals a replacement, at the latest after the next append.
        return identity.lengthAt(path) == length && Uninterrupted.call(this::hasOwnSalt);
    }

    /** {@return bytes in it} */
    long length() {
        return length;
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (final IOException e) {
            // What it was to do has failed or is forced: closing adds nothing.
        }
    }
}

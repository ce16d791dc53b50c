package io.gossip.store.journal;

import static io.gossip.store.journal.JournalDescriptor.MAX_HEADER_LENGTH;
import static io.gossip.store.journal.JournalDescriptor.RECORD_HEADER_LENGTH;

import io.gossip.JournalException;
import io.gossip.spi.file.Uninterrupted;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Reads one file. An unreadable record is damage, and an error, if it belongs to the rewrite or a whole record follows it. Otherwise it
 * may be an append that a crash has torn, and is discarded.
 */
final class JournalReader {
    private static final int WINDOW_LENGTH = 1 << 20;

    private final Path path;
    private final FileChannel channel;
    private final long size;
    private final JournalHeader header;
    private final RecordFrame frame;

    private JournalReader(final Path path, final FileChannel channel, final JournalOwner owner) throws IOException {
        this.path = path;
        this.channel = channel;
        this.size = channel.size();
        this.header = JournalHeader.decode(read(0, (int) Math.min(size, MAX_HEADER_LENGTH)), path, owner);
        this.frame = new RecordFrame(header.salt());
    }

    /**
     * @return what is in the file; nothing where there is none
     * @throws JournalException when it cannot be read, is another's, or is damaged
     */
    static JournalState read(final Disk disk, final Path path, final JournalOwner owner) {
        try {
            return Uninterrupted.call(() -> {
                try (FileChannel channel = disk.open(path, StandardOpenOption.READ)) {
                    return new JournalReader(path, channel, owner).readRecords();
                }
            });
        } catch (final NoSuchFileException e) {
            return new JournalState();
        } catch (final IOException e) {
            throw new JournalException("cannot read journal, path=" + path + " cause=" + e, e);
        }
    }

    private JournalState readRecords() throws IOException {
        final JournalState state = new JournalState();
        long position = header.length();
        while (position < size || state.isInRewrite()) {
            final byte[] body = body(position);
            if (body == null) {
                requireTornAppend(state, position);
                state.discardedLength(size - position);
                break;
            }
            final String fault = state.apply(body);
            if (fault != null) {
                throw new JournalException("journal has an entry that this version cannot read, path=" + path
                        + " position=" + position + " " + fault + "; run the release that wrote it");
            }
            position += RECORD_HEADER_LENGTH + body.length;
        }
        if (header.isAdopted()) {
            state.dropPeers();
        }
        return state;
    }

    /** @return body of the record there, or null when there is no whole one */
    private byte[] body(final long position) throws IOException {
        final long available = size - position - RECORD_HEADER_LENGTH;
        if (available <= 0) {
            return null;
        }
        final ByteBuffer head = read(position, RECORD_HEADER_LENGTH);
        final int length = frame.bodyLength(head, 0, position, available);
        if (length < 0) {
            return null;
        }
        final byte[] body = read(position + RECORD_HEADER_LENGTH, length).array();
        return frame.isWhole(head, 0, body) ? body : null;
    }

    private void requireTornAppend(final JournalState state, final long position) throws IOException {
        if (findRecordAfter(position) >= 0) {
            throw DataLoss.refusal("whole records follow", path, position);
        }
        if (state.isInRewrite()) {
            throw DataLoss.refusal("a record that was completely written is unreadable", path, position);
        }
    }

    /** @return position of a whole record behind that one, or -1 */
    private long findRecordAfter(final long position) throws IOException {
        for (long start = position + 1; start < size - RECORD_HEADER_LENGTH; start += WINDOW_LENGTH) {
            final int length = (int) Math.min(WINDOW_LENGTH + RECORD_HEADER_LENGTH - 1L, size - start);
            final ByteBuffer window = read(start, length);
            for (int index = 0; index <= length - RECORD_HEADER_LENGTH; index++) {
                final long at = start + index;
                if (frame.bodyLength(window, index, at, size - at - RECORD_HEADER_LENGTH) >= 0 && body(at) != null) {
                    return at;
                }
            }
        }
        return -1;
    }

    private ByteBuffer read(final long position, final int length) throws IOException {
        final ByteBuffer buffer = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
        while (buffer.hasRemaining()) {
            if (channel.read(buffer, position + buffer.position()) < 0) {
                throw new IOException("file became shorter, position=" + (position + buffer.position()));
            }
        }
        return buffer.flip();
    }
}

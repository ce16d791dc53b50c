package io.gossip.core.shell.counters;

import io.gossip.CountersFileException;
import io.gossip.NodeId;
import io.gossip.spi.Arguments;
import io.gossip.spi.file.Uninterrupted;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * What a counters file said at one moment. Each value is whole; of two values one may be a copy later than the other. Immutable.
 *
 * @param node whose counters these are
 * @param process that wrote the file
 * @param startMs epoch milliseconds at which the node was made
 * @param heartbeatMs epoch milliseconds of the last copy; 0 while the node does not run
 * @param counters in the order of the file
 */
public record CountersReading(NodeId node, FileOwner process, long startMs, long heartbeatMs, List<Counter> counters) {

    /** A node copies every one to two seconds. */
    private static final long FRESH_MS = 3_000;

    private static final int MAX_READS = 8;

    /**
     * One counter.
     *
     * @param typeId its number, for programs
     * @param label what it counts, for people
     * @param isGauge whether it may fall
     * @param value at that moment
     */
    public record Counter(int typeId, String label, boolean isGauge, long value) {}

    /** Copies the list. */
    public CountersReading {
        counters = List.copyOf(counters);
    }

    /**
     * Reads a file without any word to the process that writes it.
     *
     * @param path of the file
     * @return what it says now
     * @throws CountersFileException when there is none, or it is no counters file of this version
     */
    public static CountersReading read(final Path path) {
        Arguments.notNull(path, "path");
        try {
            return read(Uninterrupted.call(() -> load(path)), path);
        } catch (final IOException e) {
            throw new CountersFileException("counters file cannot be read, path='" + path + "' cause=" + e, e);
        } catch (final InternalError e) {
            throw new CountersFileException(
                    "counters file was truncated while it was being read, path='" + path + "'", e);
        }
    }

    /** Only a mapping guarantees whole values, but on Windows it would keep the file from being deleted or replaced. */
    private static ByteBuffer load(final Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            final long length = channel.size();
            if (length != CountersFileDescriptor.fileLength()) {
                throw new CountersFileException("not a counters file, path='" + path + "' length=" + length);
            }
            return FileImage.isMappable(path)
                    ? channel.map(FileChannel.MapMode.READ_ONLY, 0, length).order(ByteOrder.nativeOrder())
                    : readUntilStable(channel);
        }
    }

    /** A read may overlap a write. Writes are a second apart, so two reads soon agree. */
    private static ByteBuffer readUntilStable(final FileChannel channel) throws IOException {
        ByteBuffer previous = null;
        for (int reads = 1; ; reads++) {
            final ByteBuffer current = ByteBuffer.allocate(CountersFileDescriptor.fileLength());
            while (current.hasRemaining()) {
                if (channel.read(current, current.position()) < 0) {
                    throw new EOFException("the file was truncated");
                }
            }
            if (current.flip().equals(previous) || reads == MAX_READS) {
                // Ordered access needs a direct buffer.
                return ByteBuffer.allocateDirect(current.capacity())
                        .order(ByteOrder.nativeOrder())
                        .put(current);
            }
            previous = current;
        }
    }

    /**
     * @param file as long as a counters file, in the byte order of this machine
     * @param path for messages
     */
    static CountersReading read(final ByteBuffer file, final Path path) {
        try {
            check(file, path);
            return of(file, path);
        } finally {
            CountersFileDescriptor.throwFaults();
        }
    }

    private static void check(final ByteBuffer file, final Path path) {
        final long magic = file.getLong(CountersFileDescriptor.MAGIC_OFFSET);
        final int version = file.getInt(CountersFileDescriptor.VERSION_OFFSET);
        final int idLength = file.getInt(CountersFileDescriptor.NODE_LENGTH_OFFSET);
        if (magic != CountersFileDescriptor.MAGIC
                || version != CountersFileDescriptor.VERSION
                || idLength < 1
                || idLength > NodeId.MAX_LENGTH) {
            throw new CountersFileException("not a counters file of version " + CountersFileDescriptor.VERSION
                    + ", path='" + path + "' version=" + version);
        }
    }

    private static CountersReading of(final ByteBuffer file, final Path path) {
        final byte[] id =
                bytes(file, CountersFileDescriptor.NODE_OFFSET, file.getInt(CountersFileDescriptor.NODE_LENGTH_OFFSET));
        final NodeId node = NodeId.fromUtf8OrNull(id);
        if (node == null) {
            throw new CountersFileException("the counters file has an invalid node id, path='" + path + "' position="
                    + CountersFileDescriptor.NODE_OFFSET);
        }
        return new CountersReading(
                node,
                new FileOwner(
                        file.getLong(CountersFileDescriptor.PID_OFFSET),
                        file.getLong(CountersFileDescriptor.PROCESS_START_OFFSET),
                        file.getLong(CountersFileDescriptor.SPACE_OFFSET)),
                file.getLong(CountersFileDescriptor.FILE_START_OFFSET),
                CountersFileDescriptor.getAcquire(file, CountersFileDescriptor.HEARTBEAT_OFFSET),
                counters(file));
    }

    private static List<Counter> counters(final ByteBuffer file) {
        final List<Counter> counters = new ArrayList<>();
        int record = CountersFileDescriptor.HEADER_LENGTH;
        int value = record + CountersFileDescriptor.MAX_COUNTERS * CountersFileDescriptor.METADATA_RECORD_LENGTH;
        for (int i = 0; i < CountersFileDescriptor.MAX_COUNTERS; i++) {
            final int state = CountersFileDescriptor.getIntAcquire(file, record + CountersFileDescriptor.STATE_OFFSET);
            if (state == CountersFileDescriptor.STATE_END) {
                break;
            }
            if (state == CountersFileDescriptor.STATE_USED) {
                counters.add(counter(file, record, CountersFileDescriptor.getAcquire(file, value)));
            }
            record += CountersFileDescriptor.METADATA_RECORD_LENGTH;
            value += CountersFileDescriptor.VALUE_RECORD_LENGTH;
        }
        return counters;
    }

    private static Counter counter(final ByteBuffer file, final int record, final long value) {
        return new Counter(
                file.getInt(record + CountersFileDescriptor.TYPE_OFFSET),
                label(file, record),
                file.getInt(record + CountersFileDescriptor.KEY_OFFSET) != 0,
                value);
    }

    /** No label has control characters: from there on it is damaged. */
    private static String label(final ByteBuffer file, final int record) {
        final int length = file.getInt(record + CountersFileDescriptor.LABEL_LENGTH_OFFSET);
        final String text = new String(
                bytes(
                        file,
                        record + CountersFileDescriptor.LABEL_OFFSET,
                        Math.max(0, Math.min(length, CountersFileDescriptor.MAX_LABEL_LENGTH))),
                StandardCharsets.UTF_8);
        int end = 0;
        while (end < text.length() && !Character.isISOControl(text.charAt(end))) {
            end++;
        }
        return text.substring(0, end);
    }

    private static byte[] bytes(final ByteBuffer file, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        file.get(offset, bytes);
        return bytes;
    }

    /**
     * Tells whether the process that wrote this is there. Where its number tells nothing, because it is of another container or the
     * clock was set, one that copied a moment ago is.
     *
     * @param nowMs the present, epoch milliseconds
     * @return whether it is
     */
    public boolean isAlive(final long nowMs) {
        return process.isAlive() || (!process.isGone() && heartbeatMs != 0 && Math.abs(nowMs - heartbeatMs) < FRESH_MS);
    }
}

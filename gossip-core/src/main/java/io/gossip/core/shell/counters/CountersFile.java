package io.gossip.core.shell.counters;

import io.gossip.CountersFileException;
import io.gossip.NodeId;
import io.gossip.spi.file.Uninterrupted;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;

/**
 * The file that one node copies its counters to. Any thread, one at a time.
 *
 * <p>Guarantees:
 *
 * <ol>
 *   <li>Under its name there is a whole file or none: it is filled under another name, and then renamed.
 *   <li>All its bytes are written before it is used, so a disk that is full is an error of {@link #create}.
 *   <li>The file of a running process is never replaced, nor is one that is no counters file; that of a dead one is. Where the process
 *       is not found and that tells nothing, as between containers, it counts as running for as long as it goes on copying.
 *   <li>A copy does not throw, and makes no system call if the file is {@linkplain FileImage mapped}:
 *       where somebody cuts the file off or the disk fails under it, copying ends.
 * </ol>
 *
 * The memory it is mapped to goes when the garbage collector finds this object gone: the JDK offers no other way that cannot crash a
 * thread that is still at it.
 */
public final class CountersFile implements AutoCloseable {
    /** Type id of counters that have none of their own: those of transports. */
    public static final int UNNUMBERED = 1_000;
    /**
     * Type id of what is wrong with a node: the label is {@link #PROBLEM_PREFIX}, the code, a colon and the sentence, the value is 1.
     */
    public static final int PROBLEM = 2_001;

    /** Begin of the label of a {@link #PROBLEM}. */
    public static final String PROBLEM_PREFIX = "problem ";

    private final Path path;
    private final Object identity;
    private final FileImage image;
    private final ByteBuffer file;
    private final Map<String, Integer> records = new HashMap<>();
    private final Queue<Integer> over = new ArrayDeque<>();
    private int count;
    private boolean isOver;
    private boolean isClosed;

    private CountersFile(final Path path, final Object identity, final FileImage image) {
        this.path = path;
        this.identity = identity;
        this.image = image;
        this.file = image.buffer();
    }

    /**
     * Makes the file, without any counter.
     *
     * @param path where; its directory is made if need be
     * @param node whose counters it will hold
     * @param nowMs the present, epoch milliseconds
     * @return what writes to it
     * @throws CountersFileException when it cannot be made, or the name is in use
     */
    public static CountersFile create(final Path path, final NodeId node, final long nowMs) {
        final Path target = path.toAbsolutePath();
        FormerFile.requireReplaceable(target, nowMs);
        final FileOwner owner = FileOwner.present();
        final Path draft = target.resolveSibling(target.getFileName() + "." + owner.pid() + ".new");
        try {
            Files.createDirectories(target.getParent());
            try {
                final FileImage file = Uninterrupted.call(() -> write(draft, target, header(node, owner, nowMs)));
                final Object identity = identityOf(draft);
                Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
                // Opens an unmapped file now, while the name certainly refers to it.
                file.publish(0, 0);
                return new CountersFile(target, identity, file);
            } finally {
                Files.deleteIfExists(draft);
            }
        } catch (final IOException | UncheckedIOException e) {
            throw new CountersFileException(
                    "cannot create the counters file, countersFile='" + path + "' cause=" + e, e);
        }
    }

    private static ByteBuffer header(final NodeId node, final FileOwner owner, final long nowMs) {
        final byte[] id = node.value().getBytes(StandardCharsets.UTF_8);
        final int metadataLength = CountersFileDescriptor.MAX_COUNTERS * CountersFileDescriptor.METADATA_RECORD_LENGTH;
        return ByteBuffer.allocate(CountersFileDescriptor.fileLength())
                .order(ByteOrder.nativeOrder())
                .putLong(CountersFileDescriptor.MAGIC_OFFSET, CountersFileDescriptor.MAGIC)
                .putInt(CountersFileDescriptor.VERSION_OFFSET, CountersFileDescriptor.VERSION)
                .putInt(CountersFileDescriptor.HEADER_LENGTH_OFFSET, CountersFileDescriptor.HEADER_LENGTH)
                .putInt(CountersFileDescriptor.METADATA_LENGTH_OFFSET, metadataLength)
                .putInt(
                        CountersFileDescriptor.VALUES_LENGTH_OFFSET,
                        CountersFileDescriptor.MAX_COUNTERS * CountersFileDescriptor.VALUE_RECORD_LENGTH)
                .putLong(CountersFileDescriptor.PID_OFFSET, owner.pid())
                .putLong(CountersFileDescriptor.PROCESS_START_OFFSET, owner.startMs())
                .putLong(CountersFileDescriptor.FILE_START_OFFSET, nowMs)
                .putLong(CountersFileDescriptor.SPACE_OFFSET, owner.space())
                .putInt(CountersFileDescriptor.NODE_LENGTH_OFFSET, id.length)
                .put(CountersFileDescriptor.NODE_OFFSET, id);
    }

    /** Writes all of it, zeros too: a file that is only made long has no room on disk yet, and mapped memory cannot say so. */
    private static FileImage write(final Path draft, final Path target, final ByteBuffer content) throws IOException {
        Files.deleteIfExists(draft);
        try (FileChannel channel = FileChannel.open(
                draft, StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            while (content.hasRemaining()) {
                channel.write(content);
            }
            return FileImage.of(channel, content, target);
        }
    }

    private static Object identityOf(final Path path) throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
    }

    /**
     * Adds a counter; one too many, or of a label that is there, is passed over.
     *
     * @param typeId its number, for programs
     * @param label what it counts
     * @param isGauge whether it may fall
     */
    public synchronized void add(final int typeId, final String label, final boolean isGauge) {
        tryWrite(() -> addRecord(typeId, label, isGauge));
    }

    /** @return whether the file can be written still */
    private boolean tryWrite(final Runnable write) {
        if (isOver) {
            return false;
        }
        try {
            writeAndThrowFaults(write);
        } catch (final InternalError | UncheckedIOException e) {
            // The JVM throws the former for a mapped page that is gone.
            isOver = true;
        }
        return !isOver;
    }

    private static void writeAndThrowFaults(final Runnable write) {
        try {
            write.run();
        } finally {
            CountersFileDescriptor.throwFaults();
        }
    }

    private void addRecord(final int typeId, final String label, final boolean isGauge) {
        if (records.containsKey(label) || over.isEmpty() && count == CountersFileDescriptor.MAX_COUNTERS) {
            return;
        }
        final int index = over.isEmpty() ? count++ : over.remove();
        final byte[] text = label.getBytes(StandardCharsets.UTF_8);
        final int length = CountersFileDescriptor.labelLength(text);
        final int record = metadataOffset(index);
        CountersFileDescriptor.setRelease(file, valueOffset(index), 0);
        file.putInt(record + CountersFileDescriptor.TYPE_OFFSET, typeId);
        file.putLong(record + CountersFileDescriptor.REUSE_OFFSET, Long.MAX_VALUE);
        file.putInt(record + CountersFileDescriptor.KEY_OFFSET, isGauge ? 1 : 0);
        file.putInt(record + CountersFileDescriptor.LABEL_LENGTH_OFFSET, length);
        file.put(record + CountersFileDescriptor.LABEL_OFFSET, text, 0, length);
        // Last: who sees the state sees all of the record.
        CountersFileDescriptor.setIntRelease(
                file, record + CountersFileDescriptor.STATE_OFFSET, CountersFileDescriptor.STATE_USED);
        image.publish(valueOffset(index), Long.BYTES);
        image.publish(record, CountersFileDescriptor.METADATA_RECORD_LENGTH);
        records.put(label, index);
    }

    private static int metadataOffset(final int index) {
        return CountersFileDescriptor.HEADER_LENGTH + index * CountersFileDescriptor.METADATA_RECORD_LENGTH;
    }

    private static int valueOffset(final int index) {
        return CountersFileDescriptor.HEADER_LENGTH
                + CountersFileDescriptor.MAX_COUNTERS * CountersFileDescriptor.METADATA_RECORD_LENGTH
                + index * CountersFileDescriptor.VALUE_RECORD_LENGTH;
    }

    /**
     * Copies values; labels that are new are added as {@link #UNNUMBERED}, those that are missing go.
     *
     * @param counters by label
     * @param heartbeatMs the present, epoch milliseconds; 0 when the node does not run
     * @return false when the file is not written any more
     */
    public synchronized boolean copy(final Map<String, Long> counters, final long heartbeatMs) {
        return tryWrite(() -> copyAll(counters, heartbeatMs));
    }

    private void copyAll(final Map<String, Long> counters, final long heartbeatMs) {
        for (final Map.Entry<String, Long> counter : counters.entrySet()) {
            copy(counter.getKey(), counter.getValue());
        }
        // Last, so that their places are not taken before the next copy: somebody may be reading them.
        records.entrySet().removeIf(known -> !counters.containsKey(known.getKey()) && end(known.getValue()));
        CountersFileDescriptor.setRelease(file, CountersFileDescriptor.HEARTBEAT_OFFSET, heartbeatMs);
        image.publish(valueOffset(0), count * CountersFileDescriptor.VALUE_RECORD_LENGTH);
        image.publish(CountersFileDescriptor.HEARTBEAT_OFFSET, Long.BYTES);
    }

    private void copy(final String label, final long value) {
        addRecord(UNNUMBERED, label, false);
        final Integer index = records.get(label);
        if (index != null) {
            CountersFileDescriptor.setRelease(file, valueOffset(index), value);
        }
    }

    private boolean end(final int index) {
        CountersFileDescriptor.setIntRelease(
                file, metadataOffset(index) + CountersFileDescriptor.STATE_OFFSET, CountersFileDescriptor.STATE_OVER);
        image.publish(metadataOffset(index) + CountersFileDescriptor.STATE_OFFSET, Integer.BYTES);
        return over.add(index);
    }

    /** Removes the file, if it still is this one. Idempotent. */
    @Override
    public synchronized void close() {
        isOver = true;
        if (!isClosed) {
            isClosed = true;
            try {
                image.close();
                if (Objects.equals(identityOf(path), identity)) {
                    Files.delete(path);
                }
            } catch (final NoSuchFileException e) {
                return; // somebody else has tidied up
            } catch (final IOException e) {
                // It stays, as after a crash, and the next node of that name replaces it.
                return;
            }
        }
    }
}

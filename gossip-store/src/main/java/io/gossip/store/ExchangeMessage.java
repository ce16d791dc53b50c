package io.gossip.store;

import static io.gossip.store.EntryDescriptor.ORDER;

import io.gossip.spi.NioBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Encodes and decodes one message of a {@link DeltaExchange}. The message is held in a private array, so that any kind of buffer can
 * carry it, and it cannot change after its checksum has been verified. Not thread-safe.
 *
 * <p>All numbers are little endian. A change of the layout needs a new format version. Release 7 neither sets nor reads the flags of a digest.
 *
 * <pre>
 * offset  bytes  digest                 delta
 *      0      4  CRC-32C of all following bytes
 *      4      1  format version: 1
 *      5      1  type: 1                type: 2
 *      6      2  RESET after a refusal  flags ({@link ChunkFlags#RESET})
 *      8      8  hash of the record's owner
 *     16      8  generation counter
 *     24      8  generation nonce
 *     32      8  version received       version after which the delta begins
 *     40      8  highest usable floor   purge floor
 *     48      8                         version at which the delta ends
 *     56      8                         version of the record
 *     64                                entries ({@link EntryDescriptor}), up to the end
 * </pre>
 */
final class ExchangeMessage implements ChunkSink, ChunkSource {
    static final int DIGEST_LENGTH = 48;
    static final int DELTA_HEADER_LENGTH = 64;

    private static final byte FORMAT_VERSION = 1;
    private static final byte DIGEST = 1;
    private static final byte DELTA = 2;

    private static final int FORMAT_OFFSET = 4;
    private static final int TYPE_OFFSET = 5;
    private static final int FLAGS_OFFSET = 6;
    private static final int OWNER_OFFSET = 8;
    private static final int COUNTER_OFFSET = 16;
    private static final int NONCE_OFFSET = 24;
    private static final int FROM_OFFSET = 32;
    private static final int FLOOR_OFFSET = 40;
    private static final int TO_OFFSET = 48;
    private static final int TARGET_OFFSET = 56;

    private final CRC32C crc = new CRC32C();
    private byte[] array = new byte[DELTA_HEADER_LENGTH];
    private final NioBuffer bytes = NioBuffer.wrapping(array);
    private int length;
    private int maxLength;
    private int requiredLength;
    private int entryCount;
    private int entry;
    private int nextEntry;

    void encodeDigest(final OwnerDigest digest, final boolean isReset) {
        putHeader(DIGEST, digest.ownerHash(), digest.counter(), digest.nonce(), digest.frontier(), digest.floor());
        bytes.putShort(FLAGS_OFFSET, (short) (isReset ? ChunkFlags.RESET : 0), ORDER);
        length = DIGEST_LENGTH;
    }

    /** Returns a sink that encodes a delta of at most that many bytes. */
    ChunkSink deltaSink(final int maxDeltaLength) {
        maxLength = maxDeltaLength;
        return this;
    }

    /** Returns the length of a delta that holds only the entry that was offered last. */
    int requiredLength() {
        return requiredLength;
    }

    /** Adds the checksum to the encoded message, copies the message, and returns its length. */
    int copyTo(final MutableDirectBuffer buffer, final int offset) {
        bytes.putInt(0, checksum(), ORDER);
        buffer.putBytes(offset, array, 0, length);
        return length;
    }

    /** Returns whether the bytes are an intact digest, which is then stored in {@code digest}. */
    boolean tryDecodeDigest(final DirectBuffer buffer, final int offset, final int count, final OwnerDigest digest) {
        if (count != DIGEST_LENGTH || !tryLoad(DIGEST, buffer, offset, count)) {
            return false;
        }
        digest.set(ownerHash(), counter(), nonce(), fromVersionExclusive(), purgeFloor(), false, false);
        return true;
    }

    /** Returns whether the bytes are an intact delta that consists of whole entries. {@link ChunkEntries} validates their content. */
    boolean tryDecodeDelta(final DirectBuffer buffer, final int offset, final int count) {
        if (count < DELTA_HEADER_LENGTH || !tryLoad(DELTA, buffer, offset, count)) {
            return false;
        }
        entryCount = 0;
        for (entry = DELTA_HEADER_LENGTH; entry < length; entry = valueOffset() + valueLength()) {
            final int remaining = length - entry - EntryDescriptor.OVERHEAD;
            if (remaining < 0
                    || keyLength() > remaining
                    || valueLength() < 0
                    || valueLength() > remaining - keyLength()) {
                return false;
            }
            entryCount++;
        }
        return true;
    }

    private boolean tryLoad(final byte type, final DirectBuffer buffer, final int offset, final int count) {
        ensureCapacity(count);
        buffer.getBytes(offset, array, 0, count);
        length = count;
        return array[FORMAT_OFFSET] == FORMAT_VERSION
                && array[TYPE_OFFSET] == type
                && bytes.getInt(0, ORDER) == checksum();
    }

    private void putHeader(
            final byte type,
            final long ownerHash,
            final long counter,
            final long nonce,
            final long from,
            final long floor) {
        array[FORMAT_OFFSET] = FORMAT_VERSION;
        array[TYPE_OFFSET] = type;
        bytes.putShort(FLAGS_OFFSET, (short) 0, ORDER);
        bytes.putLong(OWNER_OFFSET, ownerHash, ORDER);
        bytes.putLong(COUNTER_OFFSET, counter, ORDER);
        bytes.putLong(NONCE_OFFSET, nonce, ORDER);
        bytes.putLong(FROM_OFFSET, from, ORDER);
        bytes.putLong(FLOOR_OFFSET, floor, ORDER);
    }

    private int checksum() {
        crc.reset();
        crc.update(array, FORMAT_OFFSET, length - FORMAT_OFFSET);
        return (int) crc.getValue();
    }

    private void ensureCapacity(final int capacity) {
        if (capacity > array.length) {
            final byte[] larger = Arrays.copyOf(array, Math.max(capacity, 2 * array.length));
            bytes.wrap(larger);
            array = larger;
        }
    }

    @Override
    public boolean tryBegin(
            final long ownerHash,
            final long counter,
            final long nonce,
            final long fromVersionExclusive,
            final long targetVersion,
            final long purgeFloor,
            final int flags) {
        putHeader(DELTA, ownerHash, counter, nonce, fromVersionExclusive, purgeFloor);
        bytes.putShort(FLAGS_OFFSET, (short) flags, ORDER);
        bytes.putLong(TARGET_OFFSET, targetVersion, ORDER);
        length = DELTA_HEADER_LENGTH;
        return true;
    }

    @Override
    public boolean tryAdd(
            final long version,
            final int kind,
            final DirectBuffer keyBuffer,
            final int keyOffset,
            final int keyLength,
            final DirectBuffer valueBuffer,
            final int valueOffset,
            final int valueLength) {
        final int entryLength = EntryDescriptor.OVERHEAD + keyLength + valueLength;
        requiredLength = DELTA_HEADER_LENGTH + entryLength;
        if (entryLength > maxLength - length) {
            return false;
        }
        ensureCapacity(length + entryLength);
        EntryDescriptor.putHead(bytes, length, version, kind, keyLength);
        bytes.putBytes(EntryDescriptor.keyIndex(length), keyBuffer, keyOffset, keyLength);
        bytes.putInt(EntryDescriptor.keyIndex(length) + keyLength, valueLength, ORDER);
        bytes.putBytes(EntryDescriptor.valueIndex(length, keyLength), valueBuffer, valueOffset, valueLength);
        length += entryLength;
        return true;
    }

    @Override
    public void end(final long toVersion) {
        bytes.putLong(TO_OFFSET, toVersion, ORDER);
    }

    @Override
    public void abort() {
        length = 0;
    }

    @Override
    public long ownerHash() {
        return bytes.getLong(OWNER_OFFSET, ORDER);
    }

    @Override
    public long counter() {
        return bytes.getLong(COUNTER_OFFSET, ORDER);
    }

    @Override
    public long nonce() {
        return bytes.getLong(NONCE_OFFSET, ORDER);
    }

    @Override
    public long fromVersionExclusive() {
        return bytes.getLong(FROM_OFFSET, ORDER);
    }

    @Override
    public long toVersion() {
        return bytes.getLong(TO_OFFSET, ORDER);
    }

    @Override
    public long targetVersion() {
        return bytes.getLong(TARGET_OFFSET, ORDER);
    }

    @Override
    public long purgeFloor() {
        return bytes.getLong(FLOOR_OFFSET, ORDER);
    }

    @Override
    public boolean isReset() {
        return (bytes.getShort(FLAGS_OFFSET, ORDER) & ChunkFlags.RESET) != 0;
    }

    @Override
    public boolean isRumor() {
        return false;
    }

    @Override
    public int runOffset() {
        return DELTA_HEADER_LENGTH;
    }

    @Override
    public int runLength() {
        return length - DELTA_HEADER_LENGTH;
    }

    @Override
    public int runCount() {
        return entryCount;
    }

    @Override
    public boolean rewind() {
        nextEntry = DELTA_HEADER_LENGTH;
        return true;
    }

    @Override
    public boolean next() {
        if (nextEntry == length) {
            return false;
        }
        entry = nextEntry;
        nextEntry = valueOffset() + valueLength();
        return true;
    }

    @Override
    public int entryOffset() {
        return entry;
    }

    @Override
    public long entryVersion() {
        return EntryDescriptor.version(bytes, entry);
    }

    @Override
    public int entryKind() {
        return EntryDescriptor.kind(bytes, entry);
    }

    @Override
    public NioBuffer entryBuffer() {
        return bytes;
    }

    @Override
    public int keyOffset() {
        return EntryDescriptor.keyIndex(entry);
    }

    @Override
    public int keyLength() {
        return EntryDescriptor.keyLength(bytes, entry);
    }

    @Override
    public int valueOffset() {
        return EntryDescriptor.valueIndex(entry, keyLength());
    }

    @Override
    public int valueLength() {
        return EntryDescriptor.valueLength(bytes, entry, keyLength());
    }
}

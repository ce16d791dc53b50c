package io.gossip.store;

import io.gossip.BinaryCodec;
import io.gossip.InvalidValueException;
import io.gossip.LimitExceededException;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.TextCodec;
import io.gossip.Topic;
import io.gossip.ValueCodec;
import io.gossip.spi.Arguments;
import io.gossip.spi.NioBuffer;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * One write of this node, validated and encoded as an entry ({@link EntryDescriptor}) that still lacks its version.
 * Encoding runs the application's codec, so it happens before the writers' lock is taken, except for primitives.
 *
 * <p>Not thread-safe. An instance can be filled again, and then allocates only for a longer entry than before.
 */
final class SelfWrite {
    private static final Duration MIN_TTL = Duration.ofMillis(1);
    private static final Duration MAX_TTL = Duration.ofDays(3_650);
    private static final byte[] EMPTY = {};
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, EntryDescriptor.ORDER);

    private byte[] array = EMPTY;
    private final NioBuffer entry = NioBuffer.wrapping(EMPTY);
    // The part of the entry that a codec may write.
    private final NioBuffer window = NioBuffer.wrapping(EMPTY);

    private final List<SelfWrite> batch = List.of(this);

    // Null for an event or a purge.
    private StoreKey<?> key;
    private int kind;
    private int keyLength;
    private int valueLength;
    private long ttlNs;
    // A lock-free overwrite needs only the value, so the rest of a keyed entry is encoded on demand.
    private boolean hasHead;

    /** Validates a time to live and returns it in nanoseconds. */
    static long ttlNs(final Duration ttl) {
        Arguments.inRange(ttl, MIN_TTL, MAX_TTL, "ttl");
        return ttl.toNanos();
    }

    /** Validates a remaining time to live. */
    static long ttlNs(final long ttlNs) {
        Arguments.inRange(ttlNs, 1, MAX_TTL.toNanos(), "ttlNs");
        return ttlNs;
    }

    /** Returns the time to live in nanoseconds, 0 if there is none. */
    long ttlNs() {
        return ttlNs;
    }

    /** Becomes a value encoded by the key's codec. A {@code timeToLiveNs} of 0 means that it does not expire. */
    <T> SelfWrite put(final StoreKey<T> to, final T value, final long timeToLiveNs, final StoreLimits limits) {
        checkKey(to, limits);
        if (value == null) {
            throw new InvalidValueException("must not be null, remove a key instead, key=" + to + " value=null");
        }
        if (to.codec() instanceof TextCodec<T> text) {
            putValue(to, ValueCodec.utf8(), text.toText(value), limits);
        } else if (to.codec() instanceof BinaryCodec<T> binary) {
            putValue(to, ValueCodec.bytes(), binary.toBytes(value), limits);
        } else {
            putValue(to, to.codec(), value, limits);
        }
        ttlNs = timeToLiveNs;
        return this;
    }

    private <T> void putValue(
            final StoreKey<?> to, final ValueCodec<T> codec, final T value, final StoreLimits limits) {
        if (!(ValueCodec.utf8().equals(codec) && tryPutAscii(to, (String) value, limits))) {
            final int length = codec.encodedLength(value);
            if (length < 0) {
                throw new InvalidValueException("codec returned a negative length, key=" + to + " length=" + length);
            }
            beginValue(to, length, limits);
            encode(codec, value, valueIndex(), "key", to);
        }
    }

    /** Encodes short text in one pass, where the codec needs three. Returns false if it is not ASCII. */
    private boolean tryPutAscii(final StoreKey<?> to, final String text, final StoreLimits limits) {
        final int length = text.length();
        if (length > Math.min(OverwriteTable.MAX_VALUE_LENGTH, limits.maxValueLength())) {
            return false;
        }
        beginKeyed(to, EntryKind.SET, length);
        final byte[] out = array;
        final int start = valueIndex();
        int allBits = 0;
        for (int i = 0; i < length; i++) {
            final char c = text.charAt(i);
            allBits |= c;
            out[start + i] = (byte) c;
        }
        return allBits < 0x80;
    }

    /** Becomes a value of 8 bytes, little endian. */
    SelfWrite putLong(final StoreKey<?> to, final long bits, final StoreLimits limits) {
        checkKey(to, limits);
        beginValue(to, Long.BYTES, limits);
        LONGS.set(array, valueIndex(), bits);
        return this;
    }

    /** Becomes a value that is a copy of some bytes. */
    SelfWrite putBytes(
            final StoreKey<?> to,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final StoreLimits limits) {
        checkKey(to, limits);
        Arguments.inRange(offset, 0, Arguments.notNull(buffer, "buffer").capacity(), "offset");
        Arguments.inRange(length, 0, buffer.capacity() - offset, "length");
        beginValue(to, length, limits);
        buffer.getBytes(offset, array, valueIndex(), length);
        return this;
    }

    /** Becomes a tombstone. */
    SelfWrite remove(final StoreKey<?> from, final StoreLimits limits) {
        checkKey(from, limits);
        beginKeyed(from, EntryKind.TOMBSTONE, 0);
        return this;
    }

    /** Becomes the purge of all tombstones up to a version. */
    SelfWrite purge(final long upToVersion) {
        begin(EntryKind.PURGE, 0, Entry.PURGE_LENGTH);
        entry.putLong(valueIndex(), upToVersion, Entry.BYTE_ORDER);
        return this;
    }

    /** Becomes an event, which still has to get its slot and {@linkplain #number number}. */
    <T> SelfWrite event(final Topic<T> topic, final T value, final StoreLimits limits) {
        final byte[] name = Arguments.notNull(topic, "topic").toUtf8();
        if (value == null) {
            throw new InvalidValueException("must not be null, topic=" + topic + " value=null");
        }
        if (topic.codec() instanceof TextCodec<T> text) {
            return event(Topic.utf8(topic.name()), text.toText(value), limits);
        }
        if (topic.codec() instanceof BinaryCodec<T> binary) {
            return event(Topic.bytes(topic.name()), binary.toBytes(value), limits);
        }
        final int length = topic.codec().encodedLength(value);
        if (length < 0) {
            throw new InvalidValueException("codec returned a negative length, topic=" + topic + " length=" + length);
        }
        final int headLength = EventDescriptor.TOPIC_OFFSET + 1 + name.length;
        final int most = limits.maxValueLength() - headLength;
        if (length > most) {
            throw new LimitExceededException("event too long, topic=" + topic + " length=" + length + " maxLength="
                    + most + " maxValueLength=" + limits.maxValueLength());
        }
        emptyEvent(headLength + length);
        encode(topic.codec(), value, valueIndex() + headLength, "topic", topic);
        entry.putByte(valueIndex() + EventDescriptor.TOPIC_OFFSET, (byte) name.length);
        entry.putBytes(valueIndex() + EventDescriptor.TOPIC_OFFSET + 1, name);
        return this;
    }

    /** Becomes an event without topic and content, whose value has room for its number or is empty. */
    SelfWrite emptyEvent(final int length) {
        begin(EntryKind.EVENT, EventDescriptor.KEY_LENGTH, length);
        return this;
    }

    /** Gives an event its slot and, unless its value is empty, its number. */
    void number(final int slot, final long run, final long number) {
        entry.putByte(EntryDescriptor.KEY_OFFSET, (byte) 0);
        entry.putShort(EntryDescriptor.KEY_OFFSET + 1, (short) slot, EventDescriptor.BYTE_ORDER);
        if (valueLength > 0) {
            entry.putLong(valueIndex() + EventDescriptor.RUN_OFFSET, run, EventDescriptor.BYTE_ORDER);
            entry.putLong(valueIndex() + EventDescriptor.NUMBER_OFFSET, number, EventDescriptor.BYTE_ORDER);
        }
    }

    private static void checkKey(final StoreKey<?> key, final StoreLimits limits) {
        if (Arguments.notNull(key, "key").length() > limits.maxKeyLength()) {
            throw new LimitExceededException(
                    "key too long, key=" + key + " length=" + key.length() + " maxKeyLength=" + limits.maxKeyLength());
        }
    }

    private void beginValue(final StoreKey<?> to, final int length, final StoreLimits limits) {
        if (length > limits.maxValueLength()) {
            throw new LimitExceededException(
                    "value too long, key=" + to + " length=" + length + " maxValueLength=" + limits.maxValueLength());
        }
        beginKeyed(to, EntryKind.SET, length);
    }

    /** Consecutive writes often have the same key, or the same lengths. What they have in common is in place already. */
    @SuppressWarnings("ReferenceEquality")
    private void beginKeyed(final StoreKey<?> to, final int ofKind, final int length) {
        if (key != to || kind != ofKind || valueLength != length) {
            begin(ofKind, to.length(), length);
            key = to;
        }
        ttlNs = 0;
    }

    private void begin(final int ofKind, final int ofKeyLength, final int ofValueLength) {
        key = null;
        hasHead = false;
        // The padding lets a value be read in whole words, which is faster.
        final int length = EntryDescriptor.OVERHEAD + ofKeyLength + ofValueLength + Long.BYTES;
        if (length > array.length) {
            reserve(length);
        }
        kind = ofKind;
        keyLength = ofKeyLength;
        valueLength = ofValueLength;
    }

    /** Encodes everything before the value. The slot of an event is in place already. */
    private void encodeHead(final long version) {
        if (!hasHead) {
            EntryDescriptor.putHead(entry, 0, 0, kind, keyLength);
            entry.putInt(EntryDescriptor.KEY_OFFSET + keyLength, valueLength, EntryDescriptor.ORDER);
            if (key != null) {
                key.putUtf8(entry, EntryDescriptor.KEY_OFFSET);
            }
            hasHead = true;
        }
        LONGS.set(array, 0, version);
    }

    private void reserve(final int length) {
        final byte[] larger = new byte[Math.max(length, 2 * array.length)];
        entry.wrap(larger);
        array = larger;
    }

    private <T> void encode(
            final ValueCodec<T> codec, final T value, final int index, final String label, final Object name) {
        final int end = valueIndex() + valueLength;
        Arrays.fill(array, index, end, (byte) 0); // a codec that leaves gaps must not publish an earlier value
        window.wrap(entry, index, end - index);
        try {
            codec.encode(value, window, 0);
        } catch (final IndexOutOfBoundsException e) {
            throw new InvalidValueException(
                    "codec wrote beyond its encodedLength, " + label + "=" + name + " length=" + (end - index), e);
        }
    }

    private int valueIndex() {
        return EntryDescriptor.valueIndex(0, keyLength);
    }

    /** Returns the key, or null for an event or a purge. */
    StoreKey<?> key() {
        return key;
    }

    /** Returns a batch of this write alone. */
    List<SelfWrite> asBatch() {
        return batch;
    }

    int valueLength() {
        return valueLength;
    }

    /** Returns the length of the entry. */
    int length() {
        return valueIndex() + valueLength;
    }

    /** Returns whether this is a value that {@linkplain #fitsCell fits a cell} and has at most 8 bytes. */
    boolean isNarrow() {
        return fitsCell() && valueLength <= CellPages.MAX_NARROW_LENGTH;
    }

    /** Returns whether this is a value that an {@link OverwriteTable} can hold. */
    boolean fitsCell() {
        return kind == EntryKind.SET && ttlNs == 0 && valueLength <= OverwriteTable.MAX_VALUE_LENGTH;
    }

    /** Writes a value that {@linkplain #fitsCell fits a cell} without locking. */
    OverwriteTable.Outcome tryWriteTo(final OverwriteTable table) {
        return table.tryWrite(key, valueLength, CellPages.wordAt(array, valueIndex()), array, valueIndex());
    }

    boolean isEvent() {
        return kind == EntryKind.EVENT;
    }

    boolean isRemoval() {
        return kind == EntryKind.TOMBSTONE;
    }

    /** Returns a buffer that holds this as an entry of that version, at index 0. */
    NioBuffer encoded(final long version) {
        encodeHead(version);
        return entry;
    }

    /** Gives this its version and adds it to the writes of a publish. */
    void addTo(final Writes writes, final long version) {
        encodeHead(version);
        if (key != null) {
            writes.addOwn(version, kind, key, entry, valueLength);
        } else {
            writes.addEncoded(version, kind, entry, 0, keyLength);
        }
    }
}

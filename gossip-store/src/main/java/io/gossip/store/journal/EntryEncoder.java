package io.gossip.store.journal;

import static io.gossip.store.journal.JournalDescriptor.RECORD_HEADER_LENGTH;

import io.gossip.NodeAddress;
import io.gossip.NodeId;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.agrona.DirectBuffer;

/** Encodes entries as the body of one record, after room for its header. Reusable, and not thread-safe. */
final class EntryEncoder {
    private static final int FIRST_CAPACITY = 1 << 10;
    /** A larger one is not kept. */
    private static final int MAX_KEPT_LENGTH = 4 << 20;

    private byte[] array = new byte[FIRST_CAPACITY];
    private ByteBuffer bytes = writing(array);
    private ByteBuffer record = ByteBuffer.wrap(array);

    private static ByteBuffer writing(final byte[] array) {
        return ByteBuffer.wrap(array).order(ByteOrder.nativeOrder()).position(RECORD_HEADER_LENGTH);
    }

    EntryEncoder clear() {
        if (length() > MAX_KEPT_LENGTH) {
            use(new byte[FIRST_CAPACITY]);
        }
        bytes.position(RECORD_HEADER_LENGTH);
        return this;
    }

    private void use(final byte[] next) {
        final ByteBuffer nextRecord = ByteBuffer.wrap(next);
        bytes = writing(next);
        record = nextRecord;
        array = next;
    }

    /** {@return bytes so far} */
    int length() {
        return bytes.position() - RECORD_HEADER_LENGTH;
    }

    /** {@return the record with its header for that position of a file, valid until the next call} */
    ByteBuffer toRecord(final RecordFrame frame, final long position) {
        frame.encode(position, array, length());
        return record.clear().limit(bytes.position());
    }

    /** {@return a copy of the entries} */
    byte[] toBody() {
        return Arrays.copyOfRange(array, RECORD_HEADER_LENGTH, bytes.position());
    }

    /** Adds entries that are already encoded. */
    EntryEncoder entries(final byte[] body) {
        reserve(body.length).put(body);
        return this;
    }

    EntryEncoder rewrite(final boolean isContinued) {
        begin(JournalDescriptor.REWRITE, 1).put((byte) (isContinued ? 1 : 0));
        return this;
    }

    EntryEncoder counter(final long counter) {
        begin(JournalDescriptor.COUNTER, Long.BYTES).putLong(counter);
        return this;
    }

    EntryEncoder value(final byte[] key, final byte[] value) {
        begin(JournalDescriptor.VALUE, 1 + key.length + value.length)
                .put((byte) key.length)
                .put(key)
                .put(value);
        return this;
    }

    EntryEncoder value(
            final DirectBuffer buffer,
            final int keyOffset,
            final int keyLength,
            final int valueOffset,
            final int valueLength) {
        begin(JournalDescriptor.VALUE, 1 + keyLength + valueLength).put((byte) keyLength);
        buffer.getBytes(keyOffset, bytes, keyLength);
        buffer.getBytes(valueOffset, bytes, valueLength);
        return this;
    }

    EntryEncoder removed(final DirectBuffer buffer, final int offset, final int keyLength) {
        buffer.getBytes(offset, begin(JournalDescriptor.REMOVED, keyLength), keyLength);
        return this;
    }

    EntryEncoder timeLeft(final String key, final long leftNs) {
        final byte[] name = key.getBytes(StandardCharsets.UTF_8);
        begin(JournalDescriptor.TIME, Long.BYTES + name.length).putLong(leftNs).put(name);
        return this;
    }

    EntryEncoder peers(final Map<NodeAddress, Optional<NodeId>> peers) {
        final int addresses = begin(JournalDescriptor.PEERS, 0).position();
        for (final NodeAddress peer : peers.keySet()) {
            putName(peer.host().getBytes(StandardCharsets.UTF_8));
            reserve(Short.BYTES).putShort((short) peer.port());
        }
        setLength(addresses);
        if (!peers.isEmpty()) {
            final int ids = begin(JournalDescriptor.PEER_IDS, 0).position();
            for (final Optional<NodeId> id : peers.values()) {
                putName(id.isPresent() ? id.get().toUtf8() : new byte[0]);
            }
            setLength(ids);
        }
        return this;
    }

    void numberBlock(final long block) {
        begin(JournalDescriptor.NUMBER_BLOCK, 0);
        counter(block);
    }

    void peersLeft() {
        begin(JournalDescriptor.PEERS_LEFT, 0);
    }

    private void putName(final byte[] name) {
        reserve(1 + name.length).put((byte) name.length).put(name);
    }

    /** Ends the entry whose payload began at that index. */
    private void setLength(final int payloadIndex) {
        bytes.putInt(payloadIndex - Integer.BYTES, bytes.position() - payloadIndex);
    }

    /** {@return takes the payload, which it has room for} */
    private ByteBuffer begin(final int kind, final int length) {
        return reserve(JournalDescriptor.ENTRY_HEADER_LENGTH + length)
                .put((byte) kind)
                .putInt(length);
    }

    private ByteBuffer reserve(final int length) {
        final int begin = bytes.position();
        final int end = Math.addExact(begin, length);
        if (end > array.length) {
            use(Arrays.copyOf(array, Math.max(end, 2 * array.length)));
            bytes.position(begin);
        }
        return bytes;
    }
}

package io.gossip.store;

import io.gossip.spi.NioBuffer;
import java.util.Arrays;
import java.util.List;

/** A chunk with encoded entries, which may be damaged. Like the decoder of packets, it checks their lengths only when it is rewound. */
final class PacketSource implements ForwardingSource {
    /** The form in which a source exposes its bytes, which decides the paths that a merge can take. */
    enum Form {
        /** No fast path. */
        FIELDS,
        /** Only the shortcut for keys that come in the order of the record. */
        ENTRIES,
        /** Also the edit in place, the overwrite if the block has free space, and the repetition if it has none. */
        RUN
    }

    private final ChunkSource header;
    private final List<ModelEntry> entries;
    private final int start;
    private Form form = Form.FIELDS;
    /** Ends with the last entry, so that reading beyond that throws. */
    private NioBuffer bytes;

    private int count;
    private int entry;
    private boolean wasRewound;

    /** Encodes a chunk whose kinds fit in a byte, from an offset on. */
    PacketSource(final long ownerHash, final ModelChunk chunk, final int start) {
        this.header = chunk.withEntries(chunk.purgeFloor(), List.of()).toBuffer(ownerHash);
        this.entries = chunk.entries();
        this.start = start;
        this.count = entries.size();
        this.bytes = NioBuffer.wrapping(new byte[start + ModelEntry.encodedLength(entries)]);
        int offset = start;
        for (final ModelEntry next : entries) {
            final int keyLength = next.key().length();
            EntryDescriptor.putHead(bytes, offset, next.version(), next.kind(), keyLength);
            bytes.putBytes(EntryDescriptor.keyIndex(offset), ModelEntry.bytes(next.key()));
            putValueLength(offset, next, next.value().length());
            bytes.putBytes(EntryDescriptor.valueIndex(offset, keyLength), ModelEntry.bytes(next.value()));
            offset += next.encodedLength();
        }
    }

    private void putValueLength(final int offset, final ModelEntry of, final int length) {
        bytes.putInt(EntryDescriptor.keyIndex(offset) + of.key().length(), length, EntryDescriptor.ORDER);
    }

    /** Falsifies the count, the total length or a length of one entry, or flips a bit before an entry's value. */
    void damage(final Dice dice) {
        if (entries.isEmpty()) {
            count += dice.plusOrMinusOne();
            return;
        }
        final int index = dice.pick(0, entries.size() - 1, dice.below(entries.size()));
        final ModelEntry victim = entries.get(index);
        final int offset = start + ModelEntry.encodedLength(entries.subList(0, index));
        final int keyLength = victim.key().length();
        final int valueLength = victim.value().length();
        switch (dice.below(5)) {
            case 0 -> count += dice.plusOrMinusOne();
            case 1 -> {
                final int excess = dice.pick(-1, 1, -dice.below(victim.encodedLength()), EntryDescriptor.OVERHEAD);
                bytes = NioBuffer.wrapping(Arrays.copyOf(bytes.byteArray(), bytes.capacity() + excess));
            }
            case 2 ->
                bytes.putShort(
                        offset + EntryDescriptor.KEY_LENGTH_OFFSET,
                        (short) dice.pick(keyLength - 1, keyLength + 1, 0, 0xFFFF),
                        EntryDescriptor.ORDER);
            case 3 ->
                putValueLength(
                        offset,
                        victim,
                        dice.pick(valueLength - 1, valueLength + 1, -1, Integer.MIN_VALUE, Integer.MAX_VALUE));
            default -> {
                final int position = offset + dice.below(EntryDescriptor.OVERHEAD + keyLength);
                bytes.putByte(position, (byte) (bytes.getByte(position) ^ (1 << dice.below(Byte.SIZE))));
            }
        }
    }

    /** Prepares this source for a merge. */
    void reveal(final Form next) {
        form = next;
        wasRewound = false;
    }

    /** Returns whether the merge has asked for single entries, which the fast paths do not. */
    boolean wasRewound() {
        return wasRewound;
    }

    @Override
    public boolean rewind() {
        wasRewound = true;
        int found = 0;
        for (entry = start; entry < bytes.capacity(); entry = valueOffset() + valueLength()) {
            final int left = bytes.capacity() - entry - EntryDescriptor.OVERHEAD;
            if (left < 0 || keyLength() > left || valueLength() < 0 || valueLength() > left - keyLength()) {
                return false;
            }
            found++;
        }
        entry = -1;
        return found == count;
    }

    @Override
    public boolean next() {
        entry = entry < 0 ? start : valueOffset() + valueLength();
        return entry < bytes.capacity();
    }

    @Override
    public ChunkSource whole() {
        return header;
    }

    @Override
    public int runOffset() {
        return form == Form.RUN ? start : NOT_ENCODED;
    }

    @Override
    public int runLength() {
        return bytes.capacity() - start;
    }

    @Override
    public int runCount() {
        return count;
    }

    @Override
    public int entryOffset() {
        return form == Form.FIELDS ? NOT_ENCODED : entry;
    }

    @Override
    public NioBuffer entryBuffer() {
        return bytes;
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

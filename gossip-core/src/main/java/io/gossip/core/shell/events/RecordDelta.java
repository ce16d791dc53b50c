package io.gossip.core.shell.events;

import io.gossip.KeyPrefix;
import io.gossip.NodeId;
import io.gossip.ValueCodec;
import io.gossip.store.EntryKind;
import io.gossip.store.EntrySelector;
import io.gossip.store.EntryVisitor;
import io.gossip.store.LifePredicate;
import io.gossip.store.OwnerReader;
import io.gossip.store.ViewVisitor;
import java.nio.ByteOrder;
import java.util.LinkedHashMap;
import java.util.Map;
import org.agrona.DirectBuffer;

/** The entries under a prefix that one owner has written in some ranges of versions. All belong to one version of its record. */
final class RecordDelta implements EntrySelector, ViewVisitor, EntryVisitor {
    /** The values by suffix, in the order of their writes. A deleted key has the value null. */
    final Map<String, byte[]> values = new LinkedHashMap<>();

    /** Whether these are all entries of the owner, so that every other key is gone. */
    boolean isComplete = true;

    private final KeyPrefix<?> prefix;

    /** Null if the whole record is read. */
    private OwnerMark mark;

    private long counter;
    private long nonce;
    private long purgeFloor;

    private RecordDelta(final KeyPrefix<?> prefix) {
        this.prefix = prefix;
    }

    /**
     * Reads the marked ranges, or the whole record if these no longer show every change. An owner that is not live has no entries.
     *
     * @param markOrNull null to read the whole record
     */
    static RecordDelta read(
            final OwnerReader reader,
            final LifePredicate isLive,
            final NodeId owner,
            final KeyPrefix<?> prefix,
            final OwnerMark markOrNull) {
        for (OwnerMark mark = markOrNull; ; mark = null) {
            final RecordDelta delta = new RecordDelta(prefix);
            if (!reader.look(owner, delta)
                    || !isLive.test(owner, delta.counter, delta.nonce)
                    || delta.tryRead(reader, owner, mark)) {
                return delta;
            }
        }
    }

    /** Returns false if the generation changed meanwhile, or tombstones were purged before they were read. */
    private boolean tryRead(final OwnerReader reader, final NodeId owner, final OwnerMark markOrNull) {
        final long testedCounter = counter;
        final long testedNonce = nonce;
        if (markOrNull != null
                && markOrNull.generation != null
                && markOrNull.generation.counter() == counter
                && markOrNull.generation.nonce() == nonce) {
            mark = markOrNull;
            isComplete = mark.isComplete;
        }
        return reader.select(owner, this, this, this)
                && counter == testedCounter
                && nonce == testedNonce
                && (isComplete || purgeFloor <= fromVersionExclusive(0));
    }

    @Override
    public boolean selects(final DirectBuffer buffer, final int offset, final int length) {
        return prefix.matches(buffer, offset, length);
    }

    @Override
    public int rangeCount() {
        return mark == null ? 1 : mark.rangeCount();
    }

    @Override
    public long fromVersionExclusive(final int range) {
        return mark == null ? 0 : mark.fromVersionExclusive(range);
    }

    @Override
    public long toVersion(final int range) {
        return mark == null ? Long.MAX_VALUE : mark.toVersion(range);
    }

    @Override
    public void onView(final long viewCounter, final long viewNonce, final long version, final int liveCount) {
        counter = viewCounter;
        nonce = viewNonce;
    }

    @Override
    public void onEntry(
            final long version,
            final int kind,
            final DirectBuffer buffer,
            final int keyOffset,
            final int keyLength,
            final int valueOffset,
            final int valueLength) {
        if (kind == EntryKind.PURGE) {
            purgeFloor = buffer.getLong(valueOffset, ByteOrder.LITTLE_ENDIAN);
        } else {
            final String name = buffer.getStringWithoutLengthUtf8(keyOffset, keyLength);
            values.put(
                    name.substring(prefix.text().length()),
                    kind == EntryKind.SET ? ValueCodec.bytes().decode(buffer, valueOffset, valueLength) : null);
        }
    }
}

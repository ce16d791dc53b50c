package io.gossip.core.shell.events;

import io.gossip.Generation;
import io.gossip.KeyPrefix;
import io.gossip.NodeId;
import io.gossip.ValueCodec;
import io.gossip.core.node.NodeMemory;
import io.gossip.store.EntryKind;
import io.gossip.store.EntryVisitor;
import io.gossip.store.OwnerReader;
import io.gossip.store.ViewVisitor;
import java.nio.ByteOrder;
import java.util.LinkedHashMap;
import java.util.Map;
import org.agrona.DirectBuffer;

/** The entries under a prefix that one owner has written since some version. All belong to one version of its record. */
final class RecordDelta implements ViewVisitor, EntryVisitor {
    /** The values by suffix, in the order of their writes. A deleted key has the value null. */
    final Map<String, byte[]> values = new LinkedHashMap<>();

    /** {@link Generation#NONE} if the owner is not up or has no visible record. */
    Generation generation = Generation.NONE;

    long version;

    /** Whether these are all entries of the owner, so that every other key is gone. */
    boolean isComplete = true;

    private final KeyPrefix<?> prefix;
    private long purgeFloor;

    private RecordDelta(final KeyPrefix<?> prefix) {
        this.prefix = prefix;
    }

    /** Reads the changes after a version, or all entries if the record no longer shows every change since then. */
    static RecordDelta read(
            final NodeMemory memory,
            final NodeId owner,
            final KeyPrefix<?> prefix,
            final Generation known,
            final long knownVersion) {
        final OwnerReader reader = memory.reader();
        for (long from = knownVersion; ; from = 0) {
            final RecordDelta delta = new RecordDelta(prefix);
            if (!reader.look(owner, delta)
                    || !memory.liveRecords().test(owner, delta.generation.counter(), delta.generation.nonce())) {
                return new RecordDelta(prefix);
            }
            final boolean isContinuation = delta.generation.equals(known) && delta.version >= from;
            if (delta.tryReadAfter(reader, owner, isContinuation ? from : 0)) {
                return delta;
            }
        }
    }

    /** Returns false if the generation changed meanwhile, or tombstones were purged before they were read. */
    private boolean tryReadAfter(final OwnerReader reader, final NodeId owner, final long versionExclusive) {
        isComplete = versionExclusive == 0;
        if (versionExclusive == version) {
            return true;
        }
        final RecordDelta after = new RecordDelta(prefix);
        return reader.forEachEntryAfter(owner, versionExclusive, this)
                && reader.look(owner, after)
                && after.generation.equals(generation)
                && (isComplete || purgeFloor <= versionExclusive);
    }

    @Override
    public void onView(final long counter, final long nonce, final long viewVersion, final int liveCount) {
        generation = new Generation(counter, nonce);
        version = viewVersion;
    }

    @Override
    public void onEntry(
            final long entryVersion,
            final int kind,
            final DirectBuffer buffer,
            final int keyOffset,
            final int keyLength,
            final int valueOffset,
            final int valueLength) {
        version = Math.max(version, entryVersion);
        if (kind == EntryKind.PURGE) {
            purgeFloor = buffer.getLong(valueOffset, ByteOrder.LITTLE_ENDIAN);
        } else if (prefix.matches(buffer, keyOffset, keyLength)) {
            final String name = buffer.getStringWithoutLengthUtf8(keyOffset, keyLength);
            values.put(
                    name.substring(prefix.text().length()),
                    kind == EntryKind.SET ? ValueCodec.bytes().decode(buffer, valueOffset, valueLength) : null);
        }
    }
}

package io.gossip.store;

import java.nio.ByteBuffer;
import org.agrona.DirectBuffer;

/**
 * Cuts chunks for askers (S1, S2) and rumors out of one owner's visible view, into the budget of a sink, from where the
 * bytes lie to where they go. Merging thread only; allocates nothing.
 */
final class ChunkCutter {
    private final CutRules rules;
    private final View view = new View();
    private long lastFrom;
    private long lastTo;

    ChunkCutter(final CutRules rules) {
        this.rules = rules;
    }

    CutOutcome cut(final OwnerRecord owner, final OwnerDigest asker, final ChunkSink sink) {
        if (!rules.showState(owner, view) || rules.isLevel(asker, view)) {
            return CutOutcome.NOTHING;
        }
        // The asker's numbers come from the wire. Another life of his counts for nothing here.
        final boolean isSameLife = view.compareLife(asker.counter(), asker.nonce()) == 0;
        final long frontier = isSameLife ? Math.max(0, asker.frontier()) : 0;
        final long floor = isSameLife ? asker.floor() : 0;
        final boolean isReset = rules.needsReset(view, floor);
        return write(owner, isReset ? 0 : frontier, isReset ? ChunkFlags.RESET : 0, asker.isComplete(), sink);
    }

    CutOutcome cutRumor(final OwnerRecord owner, final long fromVersionExclusive, final ChunkSink sink) {
        if (!rules.showState(owner, view)) {
            return CutOutcome.NOTHING;
        }
        final boolean isNewsOfEmptyLife = fromVersionExclusive == 0 && view.version() == 0;
        final boolean isAhead = fromVersionExclusive >= 0 && fromVersionExclusive < view.version();
        return isAhead || isNewsOfEmptyLife
                ? write(owner, fromVersionExclusive, ChunkFlags.RUMOR, true, sink)
                : CutOutcome.NOTHING;
    }

    private CutOutcome write(
            final OwnerRecord owner,
            final long from,
            final int flags,
            final boolean isAllOrNothing,
            final ChunkSink sink) {
        final long version = view.version();
        if (!sink.tryBegin(owner.hash(), view.counter(), view.nonce(), from, version, view.purgeFloor(), flags)) {
            return CutOutcome.NO_ROOM;
        }
        final long to = rules.fill(view, from, sink);
        final boolean isComplete = to == version;
        if (to == CutRules.NOTHING_FITTED || !isComplete && isAllOrNothing) {
            sink.abort();
            return CutOutcome.NO_ROOM;
        }
        sink.end(to);
        lastFrom = from;
        lastTo = to;
        return isComplete ? CutOutcome.COMPLETE : CutOutcome.PARTIAL;
    }

    /** Returns the version from which the last chunk was cut. It is valid until the replica is used again. */
    View view() {
        return view;
    }

    /** Returns where the last chunk began. */
    long fromVersionExclusive() {
        return lastFrom;
    }

    /** Returns where the last chunk ended. */
    long toVersion() {
        return lastTo;
    }

    /** Adds an encoded entry. Both buffers show the same memory. */
    static boolean tryAdd(final ByteBuffer bytes, final DirectBuffer buffer, final int entry, final ChunkSink sink) {
        final int keyLength = EntryDescriptor.keyLength(bytes, entry);
        return sink.tryAdd(
                EntryDescriptor.version(bytes, entry),
                EntryDescriptor.kind(bytes, entry),
                buffer,
                EntryDescriptor.keyIndex(entry),
                keyLength,
                buffer,
                EntryDescriptor.valueIndex(entry, keyLength),
                EntryDescriptor.valueLength(bytes, entry, keyLength));
    }
}

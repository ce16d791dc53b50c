package io.gossip.store;

import io.gossip.spi.Arguments;
import io.gossip.store.memory.Memory;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates {@link DeltaTransfer}s and holds the snapshots that they share. A transfer reads the visible version as long as it gains
 * on the owner's writes. If it does not, or if the owner purges tombstones, it continues from a {@link DeltaSnapshot}. Snapshots use
 * the memory of the replicas, and are dropped when a merge needs it. Merging thread only.
 */
final class DeltaTransfers {
    /** A transfer that sends this many bytes for each byte that is written takes at most a seventh longer than a snapshot would. */
    private static final int MIN_GAIN = 8;

    private final PeerReplica replica;
    private final ChunkCutter cutter;
    private final Memory memory;
    private final long maxLength;
    private final List<DeltaSnapshot> snapshots = new ArrayList<>();
    // Freed snapshots without content, at most as many as were ever in use at once.
    private final List<DeltaSnapshot> spares = new ArrayList<>();
    private final View view = new View();
    private long length;

    DeltaTransfers(final PeerReplica replica, final ChunkCutter cutter, final Memory memory, final long maxMemory) {
        this.replica = replica;
        this.cutter = cutter;
        this.memory = memory;
        this.maxLength = maxMemory / 2;
    }

    DeltaTransfer create() {
        return new Transfer();
    }

    /** Frees all snapshots. Their transfers continue from the visible version. */
    void evictSnapshots() {
        snapshots.forEach(DeltaSnapshot::free);
        snapshots.clear();
        length = 0;
    }

    private final class Transfer implements DeltaTransfer {
        /** Null while chunks are cut from the visible version. */
        private DeltaSnapshot snapshot;

        // The previous chunk, if it was partial and came from the visible version.
        private boolean isUnderWay;
        private long targetVersion;
        private long purgeFloor;
        private int chunkLength;

        @Override
        public CutOutcome cut(final OwnerDigest asker, final ChunkSink sink) {
            Arguments.notNull(sink, "sink");
            final OwnerRecord owner =
                    replica.told(Arguments.notNull(asker, "asker").ownerHash());
            if (owner == null || !owner.show(view)) {
                reset();
                return CutOutcome.NOTHING;
            }
            final boolean mayContinue =
                    isUnderWay && !asker.isComplete() && view.compareLife(asker.counter(), asker.nonce()) == 0;
            use(mayContinue ? findSnapshot(owner, asker) : null);
            final CutOutcome outcome =
                    snapshot != null ? snapshot.cut(asker.frontier(), sink) : cutVisible(owner, asker, sink);
            if (outcome == CutOutcome.COMPLETE || outcome == CutOutcome.NOTHING) {
                reset();
            }
            return outcome;
        }

        /** Returns a snapshot that continues this transfer, preferably the one in use, or null. */
        private DeltaSnapshot findSnapshot(final OwnerRecord owner, final OwnerDigest asker) {
            if (snapshot != null && snapshot.continues(owner, asker, targetVersion)) {
                return snapshot;
            }
            for (int i = 0; i < snapshots.size(); i++) {
                if (snapshots.get(i).continues(owner, asker, targetVersion)) {
                    return snapshots.get(i);
                }
            }
            return null;
        }

        private CutOutcome cutVisible(final OwnerRecord owner, final OwnerDigest asker, final ChunkSink sink) {
            final CutOutcome outcome = cutter.cut(owner, asker, sink);
            if (outcome == CutOutcome.PARTIAL) {
                final View sent = cutter.view();
                if (isUnderWay
                        && (sent.purgeFloor() != purgeFloor
                                || DeltaSnapshot.lengthOf(sent, targetVersion, sent.version())
                                        > chunkLength / MIN_GAIN)) {
                    // The snapshot includes this chunk, which may have to be sent again.
                    takeSnapshot(owner, sent);
                }
                isUnderWay = true;
                targetVersion = sent.version();
                purgeFloor = sent.purgeFloor();
                chunkLength = DeltaSnapshot.lengthOf(sent, cutter.fromVersionExclusive(), cutter.toVersion());
            }
            return outcome;
        }

        private void takeSnapshot(final OwnerRecord owner, final View source) {
            final DeltaSnapshot next = spares.isEmpty() ? new DeltaSnapshot(memory) : spares.remove(spares.size() - 1);
            next.describe(owner, source, cutter.fromVersionExclusive());
            if (length + next.length <= maxLength && next.tryCopy(source)) {
                snapshots.add(next);
                length += next.length;
                use(next);
            }
        }

        private void use(final DeltaSnapshot next) {
            if (next != null) {
                next.users++;
            }
            final DeltaSnapshot previous = snapshot;
            snapshot = next;
            if (previous != null && --previous.users == 0 && snapshots.remove(previous)) {
                length -= previous.length;
                previous.free();
                spares.add(previous);
            }
        }

        @Override
        public void reset() {
            use(null);
            isUnderWay = false;
        }
    }
}

package io.gossip.store;

import io.gossip.Generation;
import io.gossip.NodeId;
import io.gossip.StoreLimits;
import io.gossip.spi.NioBuffer;

/** The store with one rule switched off: what cannot be broken from outside. In this package to reach the rules. */
public enum LaxStore {
    /** A, B, C: takes chunks although tombstones between them and what is held are purged. */
    WITHOUT_FLOOR(new MergeRules() {
        @Override
        boolean missesPurge(final long purgeFloor, final long largestTaken) {
            return false;
        }
    }),

    /** C: takes chunks although there is a gap before them. */
    WITHOUT_GAP_CHECK(new MergeRules() {
        @Override
        boolean leavesGap(final ChunkSource chunk, final Stage stage) {
            return false;
        }
    }),

    /** D: shows what has come so far. */
    WITHOUT_STAGE(new MergeRules() {
        @Override
        boolean isWhole(final Stage stage) {
            return true;
        }
    }),

    /** C: takes the last target for the stage's. */
    WITHOUT_LARGEST_TARGET(new MergeRules() {
        @Override
        long stageTarget(final long soFar, final long received) {
            return received;
        }
    }),

    /** V: believes any header. */
    WITHOUT_HEADER_CHECK(new MergeRules() {
        @Override
        boolean isMalformed(final ChunkSource chunk) {
            return false;
        }
    }),

    /** J: believes any counter. */
    WITHOUT_COUNTER_LIMIT(new MergeRules() {
        @Override
        boolean isCounterUnbelievable(final PeerRecord owner, final ChunkSource chunk) {
            return false;
        }
    }),

    /** J: believes any version. */
    WITHOUT_VERSION_LIMIT(new MergeRules() {
        @Override
        boolean isVersionUnbelievable(final PeerRecord owner, final ChunkSource chunk, final long maxVersionJump) {
            return false;
        }
    }),

    /** P: does not purge. */
    WITHOUT_PURGE(new SelfRules() {
        @Override
        boolean isPurgeForward(final View own, final long upToVersion) {
            return false;
        }
    }),

    /** G': starts a new life with nothing. */
    WITHOUT_REPUBLISHING(new SelfRules() {
        @Override
        void republish(final View own, final Writes into) {
            into.clear();
        }
    }),

    /** G': takes events along to a new life as those of another process. */
    WITH_A_RUN_FOR_EACH_LIFE(new SelfRules() {
        @Override
        void republish(final View own, final Writes into) {
            long version = 0;
            for (int row = own.currentFrom(0); row < own.rows(); row = own.currentFrom(row + 1)) {
                if (own.kind(row) == EntryKind.EVENT && own.valueLength(row) > 0) {
                    final int length = own.valueLength(row);
                    final int key = EventDescriptor.KEY_LENGTH;
                    final NioBuffer event = NioBuffer.allocate(key + length);
                    event.putBytes(0, own.buffer(), own.keyIndex(row), key);
                    event.putBytes(key, own.buffer(), own.valueIndex(row), length);
                    event.putLong(key + EventDescriptor.RUN_OFFSET, own.counter(), EventDescriptor.BYTE_ORDER);
                    into.add(++version, EntryKind.EVENT, event, 0, key, key, length);
                } else if (own.isValue(row)) {
                    into.add(own, row, ++version);
                }
            }
        }
    }),

    /** Cleans up events without leaving the number of the last. */
    WITHOUT_LAST_NUMBER(new SelfRules() {
        @Override
        boolean keepsNumber(final long event, final long last) {
            return false;
        }
    });

    private final OwnRecordStore.Rules rules;

    LaxStore(final MergeRules rules) {
        this.rules = new OwnRecordStore.Rules(rules, new CutRules(), new SelfRules());
    }

    LaxStore(final SelfRules rules) {
        this.rules = new OwnRecordStore.Rules(new MergeRules(), new CutRules(), rules);
    }

    /** @return an empty store that goes by these rules */
    public OwnerStore open(
            final NodeId self, final Generation generation, final KeyedHash hash, final StoreLimits limits) {
        return OwnRecordStore.open(self, OwnRecordStore.emptyImage(generation), hash, limits, rules);
    }
}

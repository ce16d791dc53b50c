package io.gossip.core.messenger.event;

import io.gossip.Generation;
import io.gossip.NodeId;
import io.gossip.StoreLimits;
import io.gossip.store.KeyedHash;
import io.gossip.store.LaxStore;
import io.gossip.store.OwnerStore;

/** Rules of events switched off one at a time: each must make {@link EventRun} find something. */
enum EventMutation {
    /** Nothing is switched off. */
    NONE,
    /** M1: a new life begins a new run. */
    RUN_FOR_EACH_LIFE,
    /** M2: clean-up leaves no number. */
    NO_LAST_NUMBER,
    /** M4: all that a newcomer learns is news to it. */
    NO_CATCHING_UP;

    /** @return the publisher's store */
    OwnerStore open(final NodeId self, final Generation life, final KeyedHash hash) {
        final StoreLimits limits = StoreLimits.defaults();
        return switch (this) {
            case RUN_FOR_EACH_LIFE -> LaxStore.WITH_A_RUN_FOR_EACH_LIFE.open(self, life, hash, limits);
            case NO_LAST_NUMBER -> LaxStore.WITHOUT_LAST_NUMBER.open(self, life, hash, limits);
            default -> OwnerStore.create(self, life, hash, limits, 0);
        };
    }

    /** @return a newcomer's */
    InitialSyncTracker initialSync(final long tickNs) {
        return new InitialSyncTracker(this == NO_CATCHING_UP ? 0 : tickNs);
    }
}

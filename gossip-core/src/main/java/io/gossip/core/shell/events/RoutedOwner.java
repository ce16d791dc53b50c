package io.gossip.core.shell.events;

import io.gossip.Generation;
import io.gossip.NodeId;
import java.util.LinkedHashSet;
import java.util.Set;

/** The state of one owner in the {@link ChangeRouter}. Guarded by the router's lock, except for {@link #isLiveIn}. */
final class RoutedOwner {
    final NodeId id;

    /** The subscriptions whose listeners hold values of this owner, and so must learn when its record is gone. */
    final Set<StoreSubscription> followers = new LinkedHashSet<>();

    /** The generation of the record, or null if reads of live values did not show it when it was last routed. */
    volatile Generation generation;

    /** The version up to which the entries have been routed; 0 while the record is not shown. */
    long version;

    /** The router's count of resets at the last reset of this owner, or at its creation, because the owner may have been dropped before. */
    long lastReset;

    boolean needsReset;

    // The router's queue of owners that may have changed.
    boolean isQueued;
    RoutedOwner nextQueued;

    RoutedOwner(final NodeId id, final long resetCount) {
        this.id = id;
        this.lastReset = resetCount;
    }

    boolean isLiveIn(final long counter, final long nonce) {
        final Generation live = generation;
        return live != null && live.counter() == counter && live.nonce() == nonce;
    }
}

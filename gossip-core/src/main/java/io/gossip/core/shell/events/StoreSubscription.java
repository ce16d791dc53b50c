package io.gossip.core.shell.events;

import io.gossip.core.callback.ListenerKind;
import io.gossip.core.callback.SerialSubscription;
import io.gossip.core.node.NodeMemory;
import java.nio.charset.StandardCharsets;

/**
 * The base of watches and prefix subscriptions, which read the store instead of queueing values. The {@link ChangeRouter} marks what
 * may have changed, and the listener's thread compares the store with what it has delivered. A slow listener therefore skips
 * intermediate values, but cannot miss the latest ones.
 *
 * <p>The router marks under its lock, after the store shows the change. Marking calls no application code.
 */
abstract class StoreSubscription extends SerialSubscription {
    final NodeMemory memory;
    final ChangeRouter router;

    /** The key or the prefix in UTF-8. */
    final byte[] name;

    final boolean isPrefix;

    // The router's bookkeeping, guarded by its lock.
    boolean isRouted;
    int followedCount;
    boolean isQueued;
    StoreSubscription nextQueued;

    StoreSubscription(final String name, final boolean isPrefix, final Object listener, final EventDispatch dispatch) {
        super(dispatch.scheduler, ListenerKind.STORE.unlessModule(listener));
        this.name = name.getBytes(StandardCharsets.UTF_8);
        this.isPrefix = isPrefix;
        this.memory = dispatch.memory;
        this.router = dispatch.router;
    }

    /** Notes a write or a deletion of a matching key. The versions of one owner rise until it is reset. */
    abstract void onWrite(RoutedOwner owner, long version);

    /** Notes that a followed owner was reset. Calls of {@link #onWrite} follow for the matching keys that it shows now. */
    abstract void markOwner(RoutedOwner owner);

    /** Notes that anything may have changed. Allocates nothing. */
    abstract void markAll();

    @Override
    protected final void onClose() {
        router.remove(this);
    }

    @Override
    public final long droppedCount() {
        return 0;
    }
}

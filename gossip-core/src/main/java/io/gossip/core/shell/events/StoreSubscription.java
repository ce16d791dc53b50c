package io.gossip.core.shell.events;

import io.gossip.NodeId;
import io.gossip.core.callback.ListenerKind;
import io.gossip.core.callback.SerialSubscription;
import io.gossip.core.node.NodeMemory;
import org.agrona.DirectBuffer;

/**
 * The base of watches and prefix subscriptions, which read the store instead of queueing values. The dispatcher marks what may have
 * changed, and the listener's thread compares the store with what it has delivered.
 * A slow listener therefore skips intermediate values, but cannot miss the latest ones.
 *
 * <p>Any thread may mark. Marking calls no application code and does not throw.
 */
abstract class StoreSubscription extends SerialSubscription {
    final NodeMemory memory;
    private final EventDispatch dispatch;
    private volatile boolean needsSignal;

    StoreSubscription(final EventDispatch dispatch, final Object listener) {
        super(dispatch.scheduler, ListenerKind.STORE.unlessModule(listener));
        this.memory = dispatch.memory;
        this.dispatch = dispatch;
    }

    /** Returns whether this subscription follows the key with this UTF-8 name. */
    abstract boolean follows(DirectBuffer buffer, int offset, int length);

    abstract void onMarked(NodeId ownerOrNull, boolean isReplaced);

    /**
     * Notes a possible change, after the store shows it.
     *
     * @param ownerOrNull the owner whose entries or status may have changed, or null for all owners
     * @param isReplaced whether keys may have gone without a tombstone
     */
    final void mark(final NodeId ownerOrNull, final boolean isReplaced) {
        onMarked(ownerOrNull, isReplaced);
        needsSignal = true;
    }

    final void signalIfMarked() {
        if (needsSignal) {
            needsSignal = false;
            signal();
        }
    }

    @Override
    protected final void onClose() {
        dispatch.remove(this);
    }

    @Override
    public final long droppedCount() {
        return 0;
    }
}

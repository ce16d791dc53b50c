package io.gossip.core.shell.events;

/**
 * The subscriptions that were marked and are still to be signalled, each at most once. They are linked through their own fields, so
 * the queue works on a full heap. Guarded by the router's lock, except for {@link #isEmpty}.
 */
final class SignalQueue {
    private volatile StoreSubscription first;
    private StoreSubscription last;

    void add(final StoreSubscription subscription) {
        if (subscription.isQueued) {
            return;
        }
        subscription.isQueued = true;
        if (last == null) {
            first = subscription;
        } else {
            last.nextQueued = subscription;
        }
        last = subscription;
    }

    StoreSubscription pollOrNull() {
        final StoreSubscription head = first;
        if (head != null) {
            first = head.nextQueued;
            last = head.nextQueued == null ? null : last;
            head.nextQueued = null;
            head.isQueued = false;
        }
        return head;
    }

    boolean isEmpty() {
        return first == null;
    }
}

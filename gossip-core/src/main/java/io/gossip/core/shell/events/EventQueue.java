package io.gossip.core.shell.events;

import io.gossip.GossipEvent;
import io.gossip.GossipListener;
import io.gossip.Subscription;
import io.gossip.core.node.OwnerValues;
import io.gossip.spi.UserCode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;

/**
 * One listener's queue. Filled by the protocol thread, emptied on the executor, one event at a time and by one thread at
 * a time. Bounded: when it is full it is emptied, and the listener is given a fresh view in place of what it missed.
 *
 * <p>Guarantees: the first event is a snapshot, and what happens after it was composed follows; what {@link #offer} adds
 * is delivered or counted as dropped. The lock is held for moving one event, never while the listener runs or a view is
 * composed, so that the protocol thread waits for neither.
 */
final class EventQueue implements Subscription, Runnable, UserCode.Steps {
    /** This node's own values may be others. */
    private static final Item OWN_WRITE = new Item(null, null, false);

    private final GossipListener listener;
    /** What it is told of keys. */
    final KeyFeed feed;

    private final EventDispatch dispatch;
    private final Deque<Item> events = new ArrayDeque<>();
    /** Of the feed's beginning, before all others. */
    private final Deque<GossipEvent> first = new ArrayDeque<>();

    private volatile boolean isTellingOwnWrites;
    private boolean isScheduled;
    private boolean hasBegun;
    private boolean isClosed;
    private long droppedSinceResync;
    private long dropped;

    /** Something to be told; one of the two is there, but for {@link #OWN_WRITE}. */
    private record Item(GossipEvent event, OwnerValues values, boolean isChanges) {}

    EventQueue(final GossipListener listener, final KeyFeed feed, final EventDispatch dispatch) {
        this.listener = listener;
        this.feed = feed;
        this.dispatch = dispatch;
    }

    /** Adds an event; to be followed by {@link #schedule}. */
    void offer(final GossipEvent event) {
        offer(new Item(event, null, false));
    }

    /** Adds all of a peer's values under the keys of all subscriptions, or only the changes; to be followed by {@link #schedule}. */
    void offer(final OwnerValues values, final boolean isChanges) {
        offer(new Item(null, values, isChanges));
    }

    /** From now on it hears of this node's own writes. */
    void tellOwnWrites() {
        isTellingOwnWrites = true;
    }

    boolean isTellingOwnWrites() {
        return isTellingOwnWrites;
    }

    /** This node has written; of several writes in a row the listener hears once. To be followed by {@link #schedule}. */
    void offerOwnWrite() {
        if (isTellingOwnWrites) {
            synchronized (events) {
                if (!OWN_WRITE.equals(events.peekLast())) {
                    offer(OWN_WRITE);
                }
            }
        }
    }

    private void offer(final Item item) {
        synchronized (events) {
            if (isClosed) {
                return;
            }
            if (events.size() < dispatch.capacity && droppedSinceResync == 0) {
                events.addLast(item);
                return;
            }
            final long lost = events.size() + 1L;
            droppedSinceResync += lost;
            dropped += lost;
            dispatch.counters.onDropped(lost);
            events.clear();
        }
    }

    /** Has the queue emptied, unless that is under way. Runs the listener only where the executor runs it here. */
    void schedule() {
        synchronized (events) {
            if (isScheduled || !hasNext()) {
                return;
            }
            isScheduled = true;
        }
        try {
            dispatch.executor.execute(this);
        } catch (final RejectedExecutionException e) {
            // The executor is shut down: nobody listens any more.
            dispatch.counters.onRejected();
            close();
        } catch (final RuntimeException | Error e) {
            // No thread to be had, or a bug of the executor's: tried again with the next event.
            synchronized (events) {
                isScheduled = false;
            }
            dispatch.counters.onRejected();
        }
    }

    private boolean hasNext() {
        return !isClosed && (!hasBegun || !first.isEmpty() || droppedSinceResync > 0 || !events.isEmpty());
    }

    /** Delivers until there is nothing more; on the executor. */
    @Override
    public void run() {
        UserCode.run(this);
    }

    @Override
    public void onFailure(final Throwable thrown) {
        dispatch.counters.accept(thrown);
    }

    @Override
    public boolean tryStep() {
        final boolean isSnapshotDue;
        final long lost;
        final GossipEvent early;
        final Item item;
        synchronized (events) {
            isScheduled = hasNext();
            if (!isScheduled) {
                return false;
            }
            isSnapshotDue = !hasBegun;
            hasBegun = true;
            lost = droppedSinceResync;
            droppedSinceResync = 0;
            early = isSnapshotDue || lost > 0 ? null : first.pollFirst();
            item = isSnapshotDue || lost > 0 || early != null ? null : events.pollFirst();
        }
        if (isSnapshotDue || lost > 0) {
            final GossipEvent view = composeOrPutOff(isSnapshotDue, lost);
            if (view == null) {
                return false;
            }
            begin(view);
        } else if (early != null) {
            listener.onEvent(early);
        } else {
            deliver(item);
        }
        return true;
    }

    /** @return what is due in place of what was missed; null when there is no view to be had: it is due with the next event */
    private GossipEvent composeOrPutOff(final boolean isSnapshot, final long lost) {
        try {
            return isSnapshot
                    ? new GossipEvent.Snapshot(dispatch.store.nodeId(), dispatch.store.view())
                    : new GossipEvent.Resync(dispatch.store.nodeId(), dispatch.store.view(), lost);
        } catch (final Throwable e) {
            dispatch.counters.accept(e);
            synchronized (events) {
                hasBegun = !isSnapshot;
                droppedSinceResync += lost;
                isScheduled = false;
            }
            return null;
        }
    }

    private void deliver(final Item item) {
        if (item.event() instanceof GossipEvent.Snapshot) {
            begin(item.event());
            return;
        }
        final GossipEvent event = item.event() != null ? item.event() : keysChanged(item);
        if (event != null) {
            listener.onEvent(event);
        }
    }

    private GossipEvent keysChanged(final Item item) {
        if (item.values() == null) {
            return feed.next(feed.own());
        }
        return item.isChanges() ? feed.apply(item.values()) : feed.next(item.values());
    }

    /** What was told before is void; what there is of keys follows, before everything that is queued. */
    private void begin(final GossipEvent view) {
        final List<GossipEvent> values = feed.keys.isEmpty() ? List.of() : feed.begin();
        synchronized (events) {
            first.clear();
            first.addAll(values);
        }
        listener.onEvent(view);
    }

    @Override
    public void close() {
        synchronized (events) {
            isClosed = true;
            events.clear();
            first.clear();
        }
        dispatch.remove(this);
    }

    @Override
    public long droppedCount() {
        synchronized (events) {
            return dropped;
        }
    }
}

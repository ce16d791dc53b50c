package io.gossip.core.shell.events;

import io.gossip.GossipEvent;
import io.gossip.GossipListener;
import io.gossip.GossipStore;
import io.gossip.LifecycleException;
import io.gossip.Subscription;
import io.gossip.core.node.KeyListener;
import io.gossip.core.node.OwnerValues;
import io.gossip.core.shell.monitoring.ListenerCounters;
import io.gossip.store.OwnerReader;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Hands events to all subscriptions, and wakes those who wait for one. Its locks are held for moving events only: neither
 * code of the user nor the view is called under one.
 */
public final class EventDispatch implements GossipListener, KeyListener {
    private final List<EventQueue> queues = new CopyOnWriteArrayList<>();
    final GossipStore store;
    private final OwnerReader reader;
    final ListenerCounters counters;
    final int capacity;
    final Executor executor;
    private final AtomicInteger waiters = new AtomicInteger();
    /** No monitor: on JDK 21 to 23 virtual threads that wait for one keep all others from running. */
    private final ReentrantLock lock = new ReentrantLock();

    private final Condition arrival = lock.newCondition();
    /** Those of all subscriptions together. */
    private volatile Set<String> keys = Set.of();
    /** Whether any subscription hears of this node's own writes. */
    private volatile boolean isTellingOwnWrites;

    private long arrivals;
    private boolean isClosed;

    /**
     * @param store of the node whose events these are
     * @param reader of the values in it
     * @param counters of what goes wrong with listeners
     * @param capacity events a listener may lag behind
     * @param executor runs the listeners
     */
    public EventDispatch(
            final GossipStore store,
            final OwnerReader reader,
            final ListenerCounters counters,
            final int capacity,
            final Executor executor) {
        this.store = store;
        this.reader = reader;
        this.counters = counters;
        this.capacity = capacity;
        this.executor = executor;
    }

    /** @param wanted names of keys, valid; none for a listener that does not want any */
    public Subscription subscribe(final GossipListener listener, final Set<String> wanted) {
        final EventQueue queue = new EventQueue(listener, new KeyFeed(wanted, store, reader), this);
        lock.lock();
        try {
            if (isClosed) {
                throw new LifecycleException("closed, nodeId=" + store.nodeId());
            }
            // First the keys: what is published once the queue has begun must not pass it by.
            keys = union(wanted);
            queues.add(queue);
        } finally {
            lock.unlock();
        }
        queue.schedule();
        return queue;
    }

    /** @param subscription made here; from now on it hears of this node's own values under its keys, too */
    public void tellOwnWritesTo(final Subscription subscription) {
        for (final EventQueue queue : queues) {
            if (queue.equals(subscription)) {
                queue.tellOwnWrites();
                isTellingOwnWrites = true;
                queue.offerOwnWrite();
                queue.schedule();
            }
        }
    }

    @Override
    public void onOwnWrite() {
        if (isTellingOwnWrites) {
            for (final EventQueue queue : queues) {
                queue.offerOwnWrite();
                queue.schedule();
            }
        }
    }

    /** It is closed. */
    void remove(final EventQueue queue) {
        if (queues.remove(queue)) {
            lock.lock();
            try {
                keys = union(Set.of());
                isTellingOwnWrites &= queues.stream().anyMatch(EventQueue::isTellingOwnWrites);
            } finally {
                lock.unlock();
            }
        }
    }

    private Set<String> union(final Set<String> wanted) {
        final Set<String> all = new HashSet<>(wanted);
        for (final EventQueue queue : queues) {
            all.addAll(queue.feed.keys);
        }
        return Set.copyOf(all);
    }

    @Override
    public Set<String> keys() {
        return keys;
    }

    @Override
    public void onValues(final OwnerValues values) {
        offer(values, false);
    }

    @Override
    public boolean wantsChanges() {
        return true;
    }

    @Override
    public void onChanges(final OwnerValues changes) {
        offer(changes, true);
    }

    private void offer(final OwnerValues values, final boolean isChanges) {
        for (final EventQueue queue : queues) {
            if (!queue.feed.keys.isEmpty()) {
                queue.offer(values, isChanges);
                queue.schedule();
            }
        }
    }

    @Override
    public void onEvent(final GossipEvent event) {
        for (final EventQueue queue : queues) {
            queue.offer(event);
            queue.schedule();
        }
        wakeWaiters();
    }

    /** @param change 1 when there is one more thread that waits, -1 when there is one less */
    public void onWaiter(final int change) {
        waiters.addAndGet(change);
    }

    /**
     * The protocol thread did something that is no event, a merge for instance. Costs a read while nobody waits: who
     * begins to wait registers before it looks, and so sees what was done before this read.
     */
    public void onProgress() {
        if (waiters.get() > 0) {
            wakeWaiters();
        }
    }

    /** What is seen was moved by something that is no event. */
    public void wakeWaiters() {
        lock.lock();
        try {
            arrivals++;
            arrival.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** @return events so far, to be taken before the look after which {@link #awaitArrivalAfter} waits */
    public long arrivals() {
        lock.lock();
        try {
            return arrivals;
        } finally {
            lock.unlock();
        }
    }

    /** Waits until there were more events than so many, or the time is over. */
    public void awaitArrivalAfter(final long seen, final long timeoutNs) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            for (long leftNs = timeoutNs; arrivals == seen && leftNs > 0; ) {
                leftNs = arrival.awaitNanos(leftNs);
            }
        } finally {
            lock.unlock();
        }
    }

    public void close() {
        lock.lock();
        try {
            isClosed = true;
        } finally {
            lock.unlock();
        }
        for (final EventQueue queue : queues) {
            queue.close();
        }
        wakeWaiters();
    }
}

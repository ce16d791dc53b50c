package io.gossip.core.shell.events;

import io.gossip.Generation;
import io.gossip.NodeId;
import io.gossip.core.node.NodeMemory;
import io.gossip.store.LifePredicate;
import io.gossip.store.OwnerReader;
import io.gossip.store.ViewVisitor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Marks and signals the store subscriptions that a change concerns. The cost follows the changed entries and their matches, and not the
 * number of subscriptions. Peers' writes and this node's own take the same path.
 *
 * <p>The router compares each changed owner with what it routed last. If the record has only grown, the new entries mark the
 * subscriptions of their keys. If the record was replaced, shown or hidden, the owner is <i>reset</i>: its followers are marked, and so
 * are the subscriptions of all keys that it shows now.
 *
 * <p>Subscriptions read the store later, on other threads. Two rules keep them from missing a change:
 *
 * <ol>
 *   <li>They test owners with {@link #test}. If the result differs from what was routed, the owner is reset at the next report, even if
 *       the change has been undone by then.
 *   <li>They pass the {@link #resetCount} from before a read to {@link #tryFollow}, which fails if that read may be outdated.
 * </ol>
 *
 * <p>Thread-safe. The lock of this object also guards the marks of the subscriptions, and no application code runs under it. If the heap
 * is full, routing does not throw, and marks all subscriptions instead.
 */
final class ChangeRouter implements LifePredicate {
    private final NodeMemory memory;
    private final OwnerReader reader;
    private final LifePredicate liveRecords;
    private final SubscriptionTrie<StoreSubscription> trie = new SubscriptionTrie<>();
    private final SignalQueue signals = new SignalQueue();
    private final RecordScan scan;
    private final Header header = new Header();
    private final Consumer<StoreSubscription> markAll = new MarkAll();
    private final List<StoreSubscription> memberFollowers = new ArrayList<>();

    /** The owners that have a visible record or followers. Empty while there are no subscriptions. */
    private final Map<NodeId, RoutedOwner> owners = new ConcurrentHashMap<>();

    private volatile RoutedOwner firstChanged;
    private RoutedOwner lastChanged;
    private volatile boolean hasSubscriptions;
    private volatile boolean hasLostChanges;
    private volatile long resetCount;

    ChangeRouter(final NodeMemory memory) {
        this.memory = memory;
        this.reader = memory.reader();
        this.liveRecords = memory.liveRecords();
        this.scan = new RecordScan(memory, trie, signals);
    }

    /** Adds a subscription, and marks it for a full read. The caller signals it. */
    synchronized void add(final StoreSubscription subscription) {
        if (!hasSubscriptions) {
            hasSubscriptions = true;
            reader.forEachOwner(this::skipToPresent);
        }
        trie.add(subscription.name, subscription.isPrefix, subscription);
        subscription.isRouted = true;
        subscription.markAll();
    }

    /** Marks a subscription now, after each change of a member, and after each change of a record that is not live. The caller signals it. */
    synchronized void followMembers(final StoreSubscription subscription) {
        if (subscription.isRouted) {
            memberFollowers.add(subscription);
            subscription.markAll();
        }
    }

    private void skipToPresent(final NodeId id) {
        if (reader.look(id, header) && liveRecords.test(id, header.counter, header.nonce)) {
            final RoutedOwner owner = owner(id);
            owner.generation = new Generation(header.counter, header.nonce);
            owner.version = header.version;
        }
    }

    synchronized void remove(final StoreSubscription subscription) {
        subscription.isRouted = false;
        memberFollowers.remove(subscription);
        trie.remove(subscription.name, subscription.isPrefix, subscription);
        if (trie.isEmpty()) {
            hasSubscriptions = false;
            owners.clear();
            firstChanged = null;
            lastChanged = null;
        } else if (subscription.followedCount > 0) {
            for (final RoutedOwner owner : owners.values()) {
                owner.followers.remove(subscription);
            }
        }
        subscription.followedCount = 0;
    }

    synchronized List<StoreSubscription> subscriptions() {
        final List<StoreSubscription> all = new ArrayList<>();
        trie.forEach(all::add);
        return all;
    }

    // Called by the node

    /**
     * Notes that an owner's record or status may have changed. {@link #routeChanges} follows.
     *
     * @param isReplaced whether keys may have gone without a tombstone
     */
    void onChanged(final NodeId id, final boolean isReplaced) {
        if (!hasSubscriptions) {
            return;
        }
        synchronized (this) {
            try {
                if (hasSubscriptions) {
                    enqueue(owner(id), isReplaced);
                }
            } catch (final OutOfMemoryError e) {
                hasLostChanges = true;
            }
        }
    }

    /** Notes that changes may have gone unreported. {@link #routeChanges} follows. */
    void onChangesLost() {
        hasLostChanges = true;
    }

    /**
     * Routes the changes that were noted, and signals the subscriptions. The caller must hold no lock.
     *
     * @param haveStatusesChanged whether any owner may have been shown or hidden
     */
    void routeChanges(final boolean haveStatusesChanged) {
        markChanges(haveStatusesChanged);
        signalMarked();
    }

    /** Marks the subscriptions that the noted changes concern. The next {@link #routeChanges} signals them. */
    void markChanges(final boolean haveStatusesChanged) {
        if (!hasSubscriptions || (firstChanged == null && !haveStatusesChanged && !hasLostChanges)) {
            return;
        }
        synchronized (this) {
            try {
                if (hasSubscriptions && (haveStatusesChanged || hasLostChanges)) {
                    memberFollowers.forEach(markAll);
                    enqueueAll();
                }
                while (firstChanged != null) {
                    route(dequeue());
                }
            } catch (final OutOfMemoryError e) {
                hasLostChanges = true;
            }
            makeUpForLostChanges();
        }
    }

    /** Routes what this node has written since the last call, and signals the subscriptions. The caller must hold no lock. */
    void routeOwnWrites() {
        if (!hasSubscriptions) {
            return;
        }
        synchronized (this) {
            try {
                if (hasSubscriptions) {
                    route(owner(reader.selfId()));
                }
            } catch (final OutOfMemoryError e) {
                hasLostChanges = true;
                makeUpForLostChanges();
            }
        }
        signalMarked();
    }

    private void makeUpForLostChanges() {
        if (hasLostChanges) {
            hasLostChanges = false;
            trie.forEach(markAll);
        }
    }

    private void signalMarked() {
        while (!signals.isEmpty()) {
            final StoreSubscription marked;
            synchronized (this) {
                marked = signals.pollOrNull();
            }
            if (marked != null) {
                marked.signal();
            }
        }
    }

    private RoutedOwner owner(final NodeId id) {
        final RoutedOwner known = owners.get(id);
        if (known != null) {
            return known;
        }
        final RoutedOwner added = new RoutedOwner(id, resetCount);
        owners.put(id, added);
        return added;
    }

    private void enqueueAll() {
        reader.forEachOwner(id -> enqueue(owner(id), false));
        // Sorted, so that the order of the signals does not depend on hashes.
        final Set<NodeId> gone = new TreeSet<>();
        for (final RoutedOwner owner : owners.values()) {
            if (!owner.isQueued) {
                gone.add(owner.id);
            }
        }
        for (final NodeId id : gone) {
            enqueue(owner(id), false);
        }
    }

    private void enqueue(final RoutedOwner owner, final boolean needsReset) {
        owner.needsReset |= needsReset;
        if (owner.isQueued) {
            return;
        }
        owner.isQueued = true;
        if (lastChanged == null) {
            firstChanged = owner;
        } else {
            lastChanged.nextQueued = owner;
        }
        lastChanged = owner;
    }

    private RoutedOwner dequeue() {
        final RoutedOwner owner = firstChanged;
        firstChanged = owner.nextQueued;
        lastChanged = owner.nextQueued == null ? null : lastChanged;
        owner.nextQueued = null;
        owner.isQueued = false;
        return owner;
    }

    private void route(final RoutedOwner owner) {
        final boolean isVisible = reader.look(owner.id, header);
        final boolean isLive = isVisible && liveRecords.test(owner.id, header.counter, header.nonce);
        final boolean isSameRecord =
                !owner.needsReset && (isLive ? owner.isLiveIn(header.counter, header.nonce) : owner.generation == null);
        if (!isSameRecord || (isLive && header.version != owner.version && !scan.tryAdvance(owner))) {
            reset(owner, isLive ? new Generation(header.counter, header.nonce) : null);
        }
        if (!isLive && !memberFollowers.isEmpty() && memory.status(owner.id).isValid()) {
            memberFollowers.forEach(markAll);
        }
        if (!isVisible && !owner.isQueued && owner.followers.isEmpty()) {
            owners.remove(owner.id);
        }
    }

    private void reset(final RoutedOwner owner, final Generation liveOrNull) {
        owner.lastReset = resetCount + 1;
        resetCount = owner.lastReset;
        owner.generation = liveOrNull;
        owner.version = 0;
        owner.needsReset = false;
        for (final StoreSubscription follower : owner.followers) {
            follower.markOwner(owner);
            signals.add(follower);
        }
        if (liveOrNull != null) {
            // This fails only if the record has changed again, and then another report follows.
            scan.tryAdvance(owner);
        }
    }

    // Called by the subscriptions

    /** Returns whether reads of live values show a record now. */
    @Override
    public boolean test(final NodeId id, final long counter, final long nonce) {
        final boolean isLive = liveRecords.test(id, counter, nonce);
        if (isLive == isRoutedAsLive(id, counter, nonce)) {
            return isLive;
        }
        synchronized (this) {
            final boolean isLiveNow = liveRecords.test(id, counter, nonce);
            if (hasSubscriptions && isLiveNow != isRoutedAsLive(id, counter, nonce)) {
                enqueue(owner(id), true);
            }
            return isLiveNow;
        }
    }

    private boolean isRoutedAsLive(final NodeId id, final long counter, final long nonce) {
        final RoutedOwner owner = owners.get(id);
        return owner != null && owner.isLiveIn(counter, nonce);
    }

    long resetCount() {
        return resetCount;
    }

    /**
     * Makes a subscription a follower of an owner whose values it has read.
     *
     * @param resetsBeforeRead the {@link #resetCount} from before that read
     * @return false if the owner has been reset since, so that the subscription must read it again
     */
    synchronized boolean tryFollow(final StoreSubscription subscription, final NodeId id, final long resetsBeforeRead) {
        if (!subscription.isRouted) {
            return true;
        }
        final RoutedOwner owner = owner(id);
        if (owner.followers.add(subscription)) {
            subscription.followedCount++;
        }
        return owner.lastReset <= resetsBeforeRead;
    }

    synchronized void unfollow(final StoreSubscription subscription, final NodeId id) {
        final RoutedOwner owner = owners.get(id);
        if (owner != null && owner.followers.remove(subscription)) {
            subscription.followedCount--;
        }
    }

    /** The numbers of the record that was looked at last. */
    private static final class Header implements ViewVisitor {
        long counter;
        long nonce;
        long version;

        @Override
        public void onView(final long viewCounter, final long viewNonce, final long viewVersion, final int liveCount) {
            counter = viewCounter;
            nonce = viewNonce;
            version = viewVersion;
        }
    }

    /** Created in advance, because it is needed when the heap is full. */
    private final class MarkAll implements Consumer<StoreSubscription> {
        @Override
        public void accept(final StoreSubscription subscription) {
            subscription.markAll();
            signals.add(subscription);
        }
    }
}

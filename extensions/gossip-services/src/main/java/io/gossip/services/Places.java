package io.gossip.services;

import io.gossip.Gossiper;
import io.gossip.InvalidValueException;
import io.gossip.LifecycleException;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.spi.Arguments;
import io.gossip.spi.ModuleListener;
import io.gossip.spi.ModuleNode;
import io.gossip.spi.service.PlaceRecord;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Assigns keys to members by consistent hashing, for caches and request routing. Members with the same view of the cluster compute the
 * same owners without exchanging messages. When a member joins or leaves, only its keys move.
 *
 * <p>Ownership is not exclusive: just after a change, or during a partition, two members may both consider themselves the primary. Use
 * gossip-duties for work that must not be done twice. This class moves no data.
 *
 * <p>Thread-safe. A lookup is never older than the event that its caller is handling. It allocates only when it is the first in its
 * hash slot since the last change of the members or their weights.
 */
public final class Places implements AutoCloseable {
    private static final int MAX_COPIES = 100;

    private final ServiceNode node;
    private final StoreKey<PlaceRecord> key;
    private final int copies;
    private final ReentrantLock refreshLock = new ReentrantLock();
    private final ServiceNode.Changes subscription;
    private volatile RendezvousTable table;
    private volatile boolean hasJoined;
    private volatile boolean isClosed;

    /** The table is at least as new as this count of the subscription. */
    private volatile long checkedCount = -1;

    private Places(final ServiceNode node, final String name, final int copies) {
        Arguments.inRange(copies, 1, MAX_COPIES, "copies");
        this.node = node;
        this.key = PlaceRecord.key(name);
        this.copies = copies;
        ProcessId.removeIfStale(node, key, PlaceRecord::process);
        table = new RendezvousTable(node.store().values(key), copies);
        subscription = node.onChange(key, (Runnable & ModuleListener) this::refresh);
    }

    /**
     * {@return a key placement over the members that join it; close it before the node}
     *
     * @param node the local node, which need not be started yet
     * @param name identifies the placement on all members; 1 to 100 characters without whitespace
     * @param copies the number of owners of each key, 1 to 100
     * @throws InvalidValueException if an argument is null, malformed or out of range
     * @throws LifecycleException if the node is closed
     */
    public static Places of(final Gossiper node, final String name, final int copies) {
        return new Places(new RealServiceNode(Arguments.notNull(node, "node")), name, copies);
    }

    /** As {@link #of(Gossiper, String, int)}, for a simulated node. A restarted node needs a new object. */
    public static Places of(final ModuleNode node, final String name, final int copies) {
        return new Places(new VirtualServiceNode(Arguments.notNull(node, "node")), name, copies);
    }

    /** The subscription refreshes the table on another thread, which the caller may have overtaken. */
    private RendezvousTable currentTable() {
        final long count = subscription.changeCount();
        if (count != checkedCount && !isClosed) {
            refresh();
            checkedCount = count;
        }
        return table;
    }

    /** The lock keeps a thread that read older records from overwriting a newer table. */
    private void refresh() {
        refreshLock.lock();
        try {
            final Map<NodeId, PlaceRecord> current = node.store().values(key);
            if (!current.equals(table.members)) {
                table = new RendezvousTable(current, copies);
            }
        } finally {
            refreshLock.unlock();
        }
    }

    /** Makes this member an owner of keys, with weight 1 and the node's zone. */
    public void join() {
        join(1, node.zone());
    }

    /**
     * Makes this member an owner of keys. Joining again replaces the weight and the zone.
     *
     * @param weight 0.001 to 1,000; a member with weight 2 owns twice as many keys as one with weight 1
     * @param zone the member's zone, or empty; the owners of a key are in different zones as far as possible
     * @throws InvalidValueException if the weight is out of range, or the zone is null, too long or contains whitespace
     */
    public void join(final double weight, final String zone) {
        final long rounded = Math.round(weight * PlaceRecord.USUAL_WEIGHT);
        if (rounded < 1 || rounded > PlaceRecord.MAX_WEIGHT) {
            throw new InvalidValueException("out of range [0.001, 1000], weight=" + weight);
        }
        node.store().updateSelf(key, new PlaceRecord((int) rounded, zone, ProcessId.of(node)));
        hasJoined = true;
        refresh();
    }

    /** Gives up all keys of this member. Stopping the node has the same effect. */
    public void leave() {
        hasJoined = false;
        node.store().removeSelf(key);
        refresh();
    }

    /**
     * {@return the owners of a key, primary first; empty if no member has joined}
     *
     * @param name the key
     * @throws InvalidValueException if it is null
     */
    public List<NodeId> members(final String name) {
        return currentTable().owners(Arguments.notNull(name, "key").hashCode());
    }

    /** As {@link #members(String)}, for a numeric key. */
    public List<NodeId> members(final long number) {
        return currentTable().owners(number);
    }

    /**
     * {@return a new map with each member's fraction of all keys, replicas included; the fractions add up to 1} The first call after a
     * change computes the owners of all 65,536 hash slots.
     */
    public Map<NodeId, Double> shares() {
        return new TreeMap<>(currentTable().shares());
    }

    /** Stops following changes, and leaves the placement if this object has joined it. Idempotent. */
    @Override
    public void close() {
        isClosed = true;
        subscription.close();
        if (hasJoined) {
            leave();
        }
    }
}

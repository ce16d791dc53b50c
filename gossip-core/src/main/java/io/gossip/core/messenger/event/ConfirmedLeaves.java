package io.gossip.core.messenger.event;

import io.gossip.Generation;
import io.gossip.NodeId;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The members that have left, and of which this node is known to lack no event. Their restart is no reason to report missed events. The
 * oldest entries are evicted, which at worst causes a needless report. Not thread-safe.
 */
final class ConfirmedLeaves {
    private final int capacity;
    private final Map<NodeId, Leave> leaves = new LinkedHashMap<>();

    /** The generation that has left, and the first one that was seen up afterwards, or null. */
    private record Leave(Generation generation, Generation successor) {}

    ConfirmedLeaves(final int capacity) {
        this.capacity = capacity;
    }

    void add(final NodeId member, final Generation generation) {
        leaves.remove(member);
        leaves.put(member, new Leave(generation, null));
        if (leaves.size() > capacity) {
            leaves.remove(leaves.keySet().iterator().next());
        }
    }

    /** Notes a generation that is up. From the second one on, a process may have come and gone whose record was never read. */
    void onUp(final NodeId member, final Generation generation) {
        final Leave leave = leaves.get(member);
        if (leave != null && leave.successor() == null) {
            leaves.put(member, new Leave(leave.generation(), generation));
        } else if (leave != null && !leave.successor().equals(generation)) {
            leaves.remove(member);
        }
    }

    boolean contains(final NodeId member, final long counter, final long nonce) {
        final Leave leave = leaves.get(member);
        return leave != null
                && leave.generation().counter() == counter
                && leave.generation().nonce() == nonce;
    }

    void remove(final NodeId member) {
        leaves.remove(member);
    }

    void clear() {
        leaves.clear();
    }
}

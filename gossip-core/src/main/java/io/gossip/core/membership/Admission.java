package io.gossip.core.membership;

import io.gossip.NodeAddress;
import io.gossip.NodeId;

/** Says who may become a member, within the bound of the table. Protocol thread only. */
public interface Admission {
    /** Admits all. */
    Admission EVERYBODY = new Admission() {
        @Override
        public boolean admits(final NodeId id, final NodeAddress address) {
            return true;
        }

        @Override
        public boolean hasPlaceForStrangers() {
            return true;
        }
    };

    /** @return whether there is a place for a node that is not held yet */
    boolean admits(NodeId id, NodeAddress address);

    /** @return whether there is a place for somebody of whom nothing is known */
    boolean hasPlaceForStrangers();

    /** Returns the next member that has left and must be evicted to make room for an admitted node, or null if there is room. */
    default Member displacedByOrNull(final NodeId id) {
        return null;
    }

    /** Returns whether the limits leave a place for a node. Unlike {@link #admits}, it reports no refusal. */
    default boolean hasPlaceFor(final NodeId id) {
        return hasPlaceForStrangers();
    }
}

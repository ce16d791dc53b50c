package io.gossip.core.node;

import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.spi.annotation.Internal;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;

/**
 * Keeps what a node must not lose when its process ends. No method waits. Any thread.
 */
public interface Durability extends LongPredicate {
    /** Keeps nothing: every counter may be used at once. */
    Durability NONE = new Durability() {
        @Override
        public boolean tryReserve(final long counter) {
            return true;
        }

        @Override
        public void onChange() {}
    };

    /**
     * Asked before a life of this node begins.
     *
     * @return whether the counter, or a higher one, is where it outlives the process; if not, it is on its way there, and is to
     *     be asked for again
     */
    boolean tryReserve(long counter);

    /** The same as {@link #tryReserve}. */
    @Override
    default boolean test(final long counter) {
        return tryReserve(counter);
    }

    /** This node's own values, or the members it knows, may be others now. */
    void onChange();

    /**
     * {@return the stored addresses of members, each with the member's id if that is known}
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag")
    default Map<NodeAddress, Optional<NodeId>> storedPeers() {
        return Map.of();
    }

    /**
     * {@return whether all {@link #storedPeers} are known to have left, so that none of them is expected to answer}
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag")
    default boolean haveStoredPeersLeft() {
        return false;
    }
}

package io.gossip.store;

import io.gossip.NodeId;

/** Selects records by their owner and generation. */
@FunctionalInterface
public interface LifePredicate {
    /**
     * {@return whether the record is selected}
     *
     * @param owner the owner of the record
     * @param counter the counter of its visible generation
     * @param nonce the nonce of that generation
     */
    boolean test(NodeId owner, long counter, long nonce);
}

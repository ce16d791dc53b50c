package io.gossip;

import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Which members have received this node's writes and events: all those before {@link Messenger#spread} was called. Any thread; nothing
 * here blocks.
 *
 * <p>The futures of one object complete one after the other, so an action that depends on one of them must not wait for another.
 */
public interface Spread {
    /**
     * {@return completes with whether so many have it, in time; never fails}
     *
     * @param share of the members that were up then and have not gone since: above 0, to 1 for all. A member that only
     *     seems to have failed, because this node has lost contact with most of the cluster, still counts
     * @throws InvalidValueException when the share is out of range
     */
    CompletableFuture<Boolean> reached(double share);

    /** {@return members that have not acknowledged it yet} */
    Set<NodeId> missing();
}

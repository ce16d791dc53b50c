package io.gossip.core.node;

import io.gossip.ContactState;
import io.gossip.Generation;
import io.gossip.LifecycleException;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.core.task.TimedTask;
import io.gossip.core.view.Declaration;
import io.gossip.core.view.PeerStatuses;
import java.util.Collection;
import java.util.Set;

/**
 * What a node does now: the protocol, or nothing but wait until it may. A new call says here what it does in both worlds.
 * Protocol thread only.
 */
sealed interface Role extends PeerStatuses.Members permits Protocol, OfflineRole {
    /**
     * Budgets, stalls, packets in.
     *
     * @return things done
     */
    int beginCycle(long nowNs);

    /** @return everything that acts by time, in the order in which it runs when due at once */
    TimedTask[] tasks();

    /** @return whether there is something for {@link #pickUpWrites} */
    boolean hasNewWrites();

    /**
     * Has spread what this node wrote since the last time, on any thread.
     *
     * @return things done
     */
    int pickUpWrites(long nowNs);

    /** Shows what there is: members, own status. */
    void publish();

    /** @return whether the quorum holds, as the view says */
    boolean seesQuorum();

    /** @param taskDeadlineNs when the next cycle is wanted */
    void endCycle(long taskDeadlineNs);

    void addSeeds(Collection<NodeAddress> seeds, long nowNs);

    void removeSeed(NodeAddress seed);

    /** Others reach this node at the transport's address, which is another one than before. */
    void onMoved();

    /** See {@link GossipNode#found}. */
    void onFound(Set<NodeAddress> addresses, long nowNs);

    void onDeclared(Declaration declaration, long nowNs);

    /** Others hold data of this node that may be of a later life or version than its own. */
    void onOwnClaim(Generation generation, long version, long nowNs);

    /** @return how reaching an address stands */
    ContactState contactState(NodeAddress address);

    /**
     * @param nodeHash who must answer
     * @throws LifecycleException when this node takes no part
     */
    void ping(long nodeHash, NodeAddress address, PingListener listener, long nowNs);

    /**
     * Somebody who is missing is gone for good, and counts no more. Others are told.
     *
     * @return whether it was known
     */
    boolean forget(NodeId node, long nowNs);

    /** Others are told, for a few rounds, that this node is gone. */
    void sayGoodbye(long nowNs);

    /** @return whether all who can be told have been */
    boolean hasSaidGoodbye(long nowNs);

    /** @return when {@link #hasSaidGoodbye} is to be asked, besides the tasks */
    long goodbyeDeadlineNs(long nowNs);

    /** @return hash of all owners and members held, 0 where none are */
    long rootHash();

    /**
     * Ends what is under way.
     *
     * @param fact why
     */
    void end(String fact);
}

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

/** The behaviour of a node that depends on whether it is online ({@link Protocol}) or not ({@link OfflineRole}). Protocol thread only. */
sealed interface Role extends PeerStatuses.Members permits Protocol, OfflineRole {
    /** Refills budgets, detects pauses and receives packets. Returns the amount of work done. */
    int beginCycle(long nowNs);

    /** Returns the timed tasks, in the order in which they run if they are due together. */
    TimedTask[] tasks();

    /** Returns whether {@link #pickUpWrites} has work. */
    boolean hasNewWrites();

    /** Starts to disseminate the local writes since the last call. Returns the amount of work done. */
    int pickUpWrites(long nowNs);

    /** Publishes the view of the members and of this node's status. */
    void publish();

    /** Returns whether the published view has a quorum. */
    boolean seesQuorum();

    /** Ends the cycle, given the time at which the next one is due. */
    void endCycle(long taskDeadlineNs);

    void addSeeds(Collection<NodeAddress> seeds, long nowNs);

    void removeSeed(NodeAddress seed);

    /** Called when the transport's advertised address has changed. */
    void onMoved();

    /** See {@link GossipNode#found}. */
    void onFound(Set<NodeAddress> addresses, long nowNs);

    void onDeclared(Declaration declaration, long nowNs);

    /** Handles a copy of this node's record whose generation or version may be ahead of the local one. */
    void onOwnClaim(Generation generation, long version, long nowNs);

    /** Returns the state of the join attempts to an address. */
    ContactState contactState(NodeAddress address);

    /** See {@link GossipNode#isContactHearsay}. */
    boolean isContactHearsay(NodeAddress address);

    /**
     * Pings the node with the given id hash.
     *
     * @throws LifecycleException if this node is offline
     */
    void ping(long nodeHash, NodeAddress address, PingListener listener, long nowNs);

    /** Declares a missing member permanently gone, and gossips that. Returns whether the member was known. */
    boolean forget(NodeId node, long nowNs);

    /** See {@link GossipNode#giveNotice}. */
    void giveNotice(long timeoutNs, long nowNs);

    /** Starts a graceful leave, or changes the timeout of the one in progress. */
    void sayGoodbye(long timeoutNs, long nowNs);

    /** Returns whether the graceful leave is complete or has timed out. */
    boolean hasSaidGoodbye();

    /** See {@link GossipNode#isLeaveConfirmed}. */
    boolean isLeaveConfirmed();

    /** Returns the hash of all records and members, or 0 if this node is offline. */
    long rootHash();

    /** Aborts all operations in progress with the given reason. */
    void end(String fact);
}

package io.gossip.duties;

import io.gossip.NodeId;
import java.util.Optional;

/** Receives the events of a {@link LeaderElection}, on threads of the library. */
public interface LeadershipListener {
    /**
     * Called when this member has become the leader. It should start the leader's work on another thread and return. If it throws, the member
     * gives up the leadership, and {@link #onRevoked} is not called.
     *
     * @param fencingToken higher than that of every earlier leader
     */
    default void onElected(final long fencingToken) {}

    /**
     * Called after {@link #onElected} has returned, when this member must stop leading. In a planned change, the next leader is elected only
     * after this method returns or the {@linkplain Duties#handOverTimeout hand-over timeout} passes. If the voters cannot be reached, about a
     * tenth of the duty time remains.
     */
    default void onRevoked() {}

    /**
     * Called when this member learns of another leader, including itself. Calls do not overlap, and quick changes may be merged into one. They
     * are not ordered with the other two methods.
     *
     * @param leader empty while no leader is known
     */
    default void onLeaderChanged(final Optional<NodeId> leader) {}
}

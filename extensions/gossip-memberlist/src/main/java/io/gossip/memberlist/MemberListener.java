package io.gossip.memberlist;

/** Receives membership changes. It is called on the protocol thread, so it must return quickly and must not wait for the node. */
public interface MemberListener {
    /** A member has joined, or has come back. */
    default void onJoin(final ClusterMember member) {}

    /** A member's metadata or address has changed. */
    default void onUpdate(final ClusterMember member) {}

    /** A member has failed or left, as its status says. */
    default void onLeave(final ClusterMember member) {}
}

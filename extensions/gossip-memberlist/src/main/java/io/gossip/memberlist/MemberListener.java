package io.gossip.memberlist;

/** Called when members come, change or go, by the thread that drives this member: it must be quick, and must not wait for the member. */
public interface MemberListener {
    /** A member has joined, or has come back. */
    default void onJoin(final ClusterMember member) {}

    /** A member has other metadata, or has moved. */
    default void onUpdate(final ClusterMember member) {}

    /** A member has failed or left, as its status says. */
    default void onLeave(final ClusterMember member) {}
}

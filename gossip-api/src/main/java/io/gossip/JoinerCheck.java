package io.gossip;

/** Lets the application decide which nodes become members. */
@FunctionalInterface
public interface JoinerCheck {
    /**
     * Decides whether an unknown node may become a member. It is called on the protocol thread when the node joins or a peer reports it,
     * and again after the node has been forgotten. It must return quickly and agree on all nodes; otherwise they exchange updates about
     * that member indefinitely.
     *
     * @param node the id that the node claims
     * @param address the address that the node claims
     * @return whether to admit it; an exception counts as false
     */
    boolean mayJoin(NodeId node, NodeAddress address);
}

package io.gossip.simulation;

import io.gossip.GossipStore;
import io.gossip.NodeAddress;
import io.gossip.NodeCounter;
import io.gossip.sim.VirtualCluster;
import io.gossip.wire.NextBuild;
import java.util.Set;

/** A node of the next build on the network of a cluster of present ones. */
public interface NextNode {
    /** Where all of them are. */
    String NETWORK = "10.9.9.";

    NextBuild BUILD = new NextBuild(NextStranger.class, Stranger.class, NewerSchemaTransport.class);

    /** Starts one that joins the cluster. */
    static NextNode start(final VirtualCluster cluster, final String id, final NodeAddress address) {
        final NextNode node = BUILD.create(NextNode.class, NextStranger.class);
        node.join(cluster, id, address.toString());
        return node;
    }

    void join(VirtualCluster cluster, String id, String address);

    GossipStore store();

    long rootHash();

    long count(NodeCounter counter);

    /** Template ids of what nodes of the present schema were sent. */
    Set<Integer> kindsToOlder();

    /** Template ids of what came from them. */
    Set<Integer> kindsFromOlder();

    void kill();
}

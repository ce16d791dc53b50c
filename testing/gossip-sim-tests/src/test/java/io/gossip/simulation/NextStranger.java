package io.gossip.simulation;

import io.gossip.GossipStore;
import io.gossip.NodeCounter;
import io.gossip.sim.VirtualCluster;
import java.util.Set;

/** Loaded with the gossip-core of the next build. */
public final class NextStranger implements NextNode {
    private NewerSchemaTransport socket;
    private Stranger stranger;

    @Override
    public void join(final VirtualCluster cluster, final String id, final String address) {
        stranger = Stranger.in(cluster, id, address)
                .transport(to -> {
                    socket = new NewerSchemaTransport(to);
                    return socket;
                })
                .start();
    }

    @Override
    public GossipStore store() {
        return stranger.node().store();
    }

    @Override
    public long rootHash() {
        return stranger.node().rootHash();
    }

    @Override
    public long count(final NodeCounter counter) {
        return stranger.node().counters().value(counter);
    }

    @Override
    public Set<Integer> kindsToOlder() {
        return socket.toOlder;
    }

    @Override
    public Set<Integer> kindsFromOlder() {
        return socket.fromOlder;
    }

    @Override
    public void kill() {
        stranger.kill();
    }
}

package io.gossip.bench.sustained;

import io.gossip.bench.ping.NodeVariant;
import java.util.Locale;

/** The stores that are compared. */
enum StoreKind {
    SOCKETS("Bare sockets"),
    UDP("gossip over UDP"),
    AERON("gossip over Aeron"),
    HAZELCAST("Hazelcast");

    private final String title;

    StoreKind(final String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    ReplicatedStore start(final int nodes) {
        return switch (this) {
            case SOCKETS -> new SocketStore(nodes);
            case UDP -> new GossipStore(NodeVariant.UDP, nodes);
            // Nodes that share a driver would bypass the network.
            case AERON -> new GossipStore(NodeVariant.AERON_DRIVER_EACH, nodes);
            case HAZELCAST -> new HazelcastStore(nodes);
        };
    }

    /** Returns the name on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

package io.gossip.spi;

import io.gossip.Gossiper;
import io.gossip.NodeAddress;

/**
 * Provides the HTTP server of a node. Implementations are found with {@link java.util.ServiceLoader}, and are stateless and thread-safe.
 */
public interface HttpProvider {
    /**
     * {@return a running server}
     *
     * @param node the node, which has not been started yet
     * @param address the bind address; port 0 selects a free port
     * @throws io.gossip.GossipException if the address cannot be bound
     */
    Server open(Gossiper node, NodeAddress address);

    /** The server of one node. It responds whether or not the node is running. Thread-safe. */
    interface Server extends AutoCloseable {
        /** {@return the bound address, with the actual port} */
        NodeAddress address();

        /** Stops the server, and may abort requests in progress. Idempotent, and never throws. */
        @Override
        void close();
    }
}

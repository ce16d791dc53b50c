package io.gossip.store.journal;

import io.gossip.NodeId;
import io.gossip.spi.Arguments;
import java.util.Optional;

/**
 * Whose a directory is.
 *
 * @param nodeId the node
 * @param clusterId its cluster
 * @param formerClusterId a cluster whose files are adopted
 */
public record JournalOwner(NodeId nodeId, String clusterId, Optional<String> formerClusterId) {
    /** @throws io.gossip.InvalidValueException when a component is null */
    public JournalOwner {
        Arguments.notNull(nodeId, "nodeId");
        Arguments.notNull(clusterId, "clusterId");
        Arguments.notNull(formerClusterId, "formerClusterId");
    }

    /** Creates an owner that adopts no files. */
    public JournalOwner(final NodeId nodeId, final String clusterId) {
        this(nodeId, clusterId, Optional.empty());
    }
}

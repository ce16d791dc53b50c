package io.gossip;

import java.io.IOException;
import java.util.Set;

/** Supplies the addresses of seed nodes. It is called periodically and serially on a dedicated thread, and may block. */
@FunctionalInterface
public interface SeedSource {
    /**
     * Looks up the seeds.
     *
     * @return all known addresses, with non-zero ports; the set may be empty or include this node
     * @throws IOException if the lookup fails; the previous result then stays in use
     */
    Set<NodeAddress> seeds() throws IOException;
}

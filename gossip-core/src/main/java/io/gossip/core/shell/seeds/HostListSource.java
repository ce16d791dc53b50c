package io.gossip.core.shell.seeds;

import io.gossip.NodeAddress;
import io.gossip.SeedSource;
import io.gossip.core.shell.address.Names;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** A source that lists host names. {@link SeedLookup} resolves them itself, so that it can use each address when it arrives. */
interface HostListSource extends SeedSource {
    /** Returns the unresolved addresses. May block. */
    List<NodeAddress> names() throws IOException;

    @Override
    default Set<NodeAddress> seeds() throws IOException {
        return Names.lookUp(names());
    }
}

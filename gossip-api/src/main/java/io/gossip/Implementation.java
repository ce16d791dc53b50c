package io.gossip;

import io.gossip.spi.GossiperProvider;
import java.util.Iterator;
import java.util.ServiceLoader;

/** Locates the implementation of this API, which creates nodes, stores and keys. */
final class Implementation {
    private Implementation() {}

    /** @throws GossipException if none is present */
    static GossiperProvider find() {
        final Iterator<GossiperProvider> found = ServiceLoader.load(
                        GossiperProvider.class, GossiperProvider.class.getClassLoader())
                .iterator();
        if (!found.hasNext()) {
            throw missing();
        }
        return found.next();
    }

    static GossipException missing() {
        return new GossipException("no implementation found, add the module io.gossip:gossip-core, or a transport that"
                + " depends on it");
    }
}

package io.gossip.core.shell.seeds;

import io.gossip.NodeAddress;
import io.gossip.SeedSource;
import io.gossip.spi.SeedSourceProvider;
import io.gossip.spi.address.SeedText;
import java.net.UnknownHostException;
import java.util.List;

/**
 * Provides the seed source {@code host:port}, which yields all current addresses of the name, or of each name in a range. The JDK
 * caches them for 30 s by default.
 */
public final class NameSeeds implements SeedSourceProvider {
    /** For ServiceLoader. */
    public NameSeeds() {}

    /** Returns whether a source failed because a host name did not resolve. */
    public static boolean isUnknownName(final Throwable failure) {
        return failure instanceof UnknownHostException;
    }

    @Override
    public String scheme() {
        return "dns";
    }

    @Override
    public SeedSource open(final String specification) {
        final List<NodeAddress> names = SeedText.addresses(specification);
        return new Source(names, names.size() == 1 ? names.get(0).toString() : specification);
    }

    /** A range is one source, so that it needs one thread, and a pod that does not exist yet is not reported as a problem. */
    private record Source(List<NodeAddress> names, String description) implements HostListSource {
        @Override
        public String toString() {
            return description;
        }
    }
}

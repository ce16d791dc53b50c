package io.gossip.core.shell.seeds;

import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.SeedSource;
import io.gossip.core.shell.address.Names;
import io.gossip.spi.Arguments;
import io.gossip.spi.SeedSourceProvider;
import java.io.IOException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Set;

/** Provides the seed source {@code host:port}, which yields all current addresses of the name. The JDK caches them for 30 s by default. */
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
        return new Source(parse(specification));
    }

    /**
     * Parses a seed.
     *
     * @throws InvalidValueException if it is not {@code host:port} with a positive port
     */
    static NodeAddress parse(final String text) {
        final NodeAddress name = NodeAddress.parse(text);
        Arguments.inRange(name.port(), 1, NodeAddress.MAX_PORT, "seedPort");
        return name;
    }

    private record Source(NodeAddress name) implements SeedSource {
        @Override
        public Set<NodeAddress> seeds() throws IOException {
            return Names.lookUp(List.of(name));
        }

        @Override
        public String toString() {
            return name.toString();
        }
    }
}

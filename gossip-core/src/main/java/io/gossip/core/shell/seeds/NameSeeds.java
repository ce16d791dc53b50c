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

/** {@code host:port}: all addresses that the name has at the time. The JDK remembers answers for 30 s unless told otherwise. */
public final class NameSeeds implements SeedSourceProvider {
    /** For ServiceLoader. */
    public NameSeeds() {}

    /** @return whether a source failed since no name service knows an address, and not since none answers as it should */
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

    /** @throws InvalidValueException when it is not {@code host:port} with a port from 1 */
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

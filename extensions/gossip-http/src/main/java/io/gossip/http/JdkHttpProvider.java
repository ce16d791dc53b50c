package io.gossip.http;

import io.gossip.Gossiper;
import io.gossip.NodeAddress;
import io.gossip.spi.Arguments;
import io.gossip.spi.HttpProvider;
import java.time.Duration;

/** Serves a node's HTTP endpoints with the JDK's server, {@code jdk.httpserver}. */
public final class JdkHttpProvider implements HttpProvider {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

    /** Called by {@link java.util.ServiceLoader}. */
    public JdkHttpProvider() {}

    @Override
    public Server open(final Gossiper node, final NodeAddress address) {
        return new NodeServer(Arguments.notNull(node, "node"), Arguments.notNull(address, "address"), REQUEST_TIMEOUT);
    }
}

package io.gossip.grpc;

import io.gossip.InvalidValueException;
import io.gossip.services.Services;
import io.gossip.spi.Arguments;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import java.net.InetAddress;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/**
 * Lets gRPC find services by name: {@code ManagedChannelBuilder.forTarget("gossip:///billing")}. Channels hear of each instance that comes, drains
 * or dies. Name {@code defaultLoadBalancingPolicy("round_robin")}, too: by default gRPC asks one instance only.
 *
 * <p>Requires grpc-java 1.63 or later.
 */
public final class GossipTargets extends NameResolverProvider implements AutoCloseable {
    private static final String SCHEME = "gossip";
    private static final int PRIORITY = 5;

    private final Services services;

    private GossipTargets(final Services services) {
        this.services = services;
    }

    /**
     * Registers the services for all channels of this process.
     *
     * @param services of the cluster; of a second cluster only when this is closed
     * @return the registration
     * @throws InvalidValueException when it is null
     */
    public static GossipTargets register(final Services services) {
        final GossipTargets targets = new GossipTargets(Arguments.notNull(services, "services"));
        NameResolverRegistry.getDefaultRegistry().register(targets);
        return targets;
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    @Override
    protected int priority() {
        return PRIORITY;
    }

    @Override
    public String getDefaultScheme() {
        return SCHEME;
    }

    /** {@return who resolves {@code gossip:///billing}; null for targets of another scheme, as gRPC wants it} */
    @Override
    public @Nullable NameResolver newNameResolver(final URI target, final NameResolver.Args arguments) {
        if (!SCHEME.equals(Arguments.notNull(target, "target").getScheme())) {
            return null;
        }
        final String path = target.getPath();
        if (path == null || path.length() < 2) {
            throw new InvalidValueException("names no service, write gossip:///billing, target=" + target);
        }
        final String service = path.substring(1);
        // Refuses what is no name at once, and not when the first call is made.
        final Object unused = services.instances(service);
        return new ServiceResolver(services, service, arguments, InetAddress::getAllByName);
    }

    /** New channels find no services by it any more. */
    @Override
    public void close() {
        NameResolverRegistry.getDefaultRegistry().deregister(this);
    }
}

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
 * Resolves gRPC targets by service name: {@code ManagedChannelBuilder.forTarget("gossip:///billing")}. Channels are updated when an
 * instance starts, drains or fails. Also set {@code defaultLoadBalancingPolicy("round_robin")}, because gRPC calls only one instance by
 * default.
 *
 * <p>Requires grpc-java 1.63 or later. Version 1.63 applies a default service config only after the first instance has been seen, so set
 * {@code waitForReady} on the stub there.
 */
public final class GossipTargets extends NameResolverProvider implements AutoCloseable {
    private static final String SCHEME = "gossip";
    private static final int PRIORITY = 5;

    private final Services services;

    private GossipTargets(final Services services) {
        this.services = services;
    }

    /**
     * Registers the resolver for all channels of this process. Close the registration before you register another cluster.
     *
     * @param services the cluster's service discovery
     * @return the registration
     * @throws InvalidValueException if it is null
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

    /** {@return a resolver for a target such as {@code gossip:///billing}, or null if the target has another scheme} */
    @Override
    public @Nullable NameResolver newNameResolver(final URI target, final NameResolver.Args arguments) {
        if (!SCHEME.equals(Arguments.notNull(target, "target").getScheme())) {
            return null;
        }
        final String path = target.getPath();
        if (path == null || path.length() < 2) {
            throw new InvalidValueException(
                    "the target names no service, use the form gossip:///billing, target=" + target);
        }
        final String service = path.substring(1);
        // Rejects an invalid name now instead of at the first call.
        final Object _ = services.instances(service);
        return new ServiceResolver(services, service, arguments, InetAddress::getAllByName);
    }

    /** Deregisters the resolver, so that new channels no longer use it. */
    @Override
    public void close() {
        NameResolverRegistry.getDefaultRegistry().deregister(this);
    }
}

package io.gossip.grpc;

import io.gossip.LifecycleException;
import io.gossip.NodeAddress;
import io.gossip.Subscription;
import io.gossip.services.Instance;
import io.gossip.services.Services;
import io.gossip.spi.ModuleListener;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reports the addresses of a service's {@linkplain Services#candidates candidates} to one channel. If all instances have failed, the
 * channel therefore keeps its connections, which still work if the failure detector was wrong. All state is confined to the channel's
 * synchronization context.
 */
final class ServiceResolver extends NameResolver {
    private static final List<String> BUILT_IN_POLICIES = List.of("round_robin", "pick_first");

    private final Services services;
    private final String service;
    private final Args channel;
    private final HostAddresses hosts;

    private @Nullable Listener2 listener;
    /** Null before the start and after the shutdown. */
    private @Nullable Subscription subscription;

    private List<EquivalentAddressGroup> reportedAddresses = List.of();
    private @Nullable String reportedError;
    private boolean hasLiveInstance;
    /** Whether a connection has failed since the addresses last changed, so that the balancer may be in a backoff. */
    private boolean hasConnectionFailed;

    ServiceResolver(
            final Services services, final String service, final Args channel, final HostAddresses.Lookup lookup) {
        this.services = services;
        this.service = service;
        this.channel = channel;
        this.hosts = new HostAddresses(channel, lookup, this::update);
    }

    @Override
    public String getServiceAuthority() {
        return service;
    }

    @Override
    public void start(final Listener2 results) {
        listener = results;
        try {
            subscription = services.watchCandidates(service, (Consumer<List<Instance>> & ModuleListener)
                    changed -> channel.getSynchronizationContext().execute(this::update));
        } catch (final LifecycleException e) {
            // An exception from this method would disable the channel with an internal error.
            reportError("the node is closed, service=" + service);
        }
    }

    /** The channel calls this when a connection fails, and repeatedly after an error. */
    @Override
    public void refresh() {
        channel.getSynchronizationContext().execute(() -> {
            hasConnectionFailed = true;
            hosts.refresh();
            update();
        });
    }

    @Override
    public void shutdown() {
        if (subscription != null) {
            subscription.close();
            subscription = null;
        }
        hosts.clear();
    }

    /** Reads the instances here, and not in the watch, so that the last report is always the most recent state. */
    private void update() {
        if (subscription == null) {
            return;
        }
        final List<Instance> live = services.liveInstances(service);
        final List<Instance> candidates = live.isEmpty() ? services.candidates(service) : live;
        if (!hasLiveInstance && !live.isEmpty() && hasConnectionFailed) {
            // The reconnect backoff has grown during the outage, up to two minutes. New connections start without it.
            dropConnections();
        }
        hasLiveInstance = !live.isEmpty();
        hosts.track(candidates.stream().map(one -> one.address().host()).collect(Collectors.toSet()));
        final List<EquivalentAddressGroup> addresses = candidates.stream()
                .map(one -> socketAddresses(one.address()))
                .filter(resolved -> !resolved.isEmpty())
                .map(EquivalentAddressGroup::new)
                .distinct()
                .toList();
        if (!addresses.isEmpty()) {
            reportAddresses(addresses);
            return;
        }
        dropConnections();
        if (candidates.isEmpty()) {
            reportError("no instance is available, service=" + service);
        } else if (!hosts.isPending()) {
            reportError("cannot resolve the host of any instance, service=" + service + " host="
                    + candidates.get(0).address().host());
        }
    }

    private List<SocketAddress> socketAddresses(final NodeAddress address) {
        return hosts.of(address.host()).stream()
                .<SocketAddress>map(ip -> new InetSocketAddress(ip, address.port()))
                .toList();
    }

    private void reportAddresses(final List<EquivalentAddressGroup> addresses) {
        if (!addresses.equals(reportedAddresses)) {
            reportedAddresses = addresses;
            reportedError = null;
            hasConnectionFailed = false;
            listener.onResult(result(addresses).build());
        }
    }

    /** The channel logs a warning for each error, so an unchanged one is not repeated. */
    private void reportError(final String description) {
        if (!description.equals(reportedError)) {
            reportedError = description;
            listener.onError(Status.UNAVAILABLE.withDescription(description));
        }
    }

    /**
     * Makes the channel give up all addresses; calls in progress complete. An error or an empty list is not enough: {@code round_robin}
     * keeps its addresses, and {@code pick_first} of grpc-java 1.63.0 panics when the same address returns. The channel does discard its
     * balancer when the policy changes, and one of two policies differs from the current one. The last result restores the channel's own
     * service config, with its policy, deadlines and retries.
     */
    private void dropConnections() {
        if (reportedAddresses.isEmpty()) {
            return;
        }
        reportedAddresses = List.of();
        for (final String policy : BUILT_IN_POLICIES) {
            final ConfigOrError config = channel.getServiceConfigParser()
                    .parseServiceConfig(Map.of("loadBalancingConfig", List.of(Map.of(policy, Map.of()))));
            if (config.getError() == null) {
                listener.onResult(result(List.of()).setServiceConfig(config).build());
            }
        }
        listener.onResult(result(List.of()).build());
    }

    @SuppressWarnings("deprecation") // Its replacement does not exist in grpc-java 1.63.
    private static ResolutionResult.Builder result(final List<EquivalentAddressGroup> addresses) {
        return ResolutionResult.newBuilder().setAddresses(addresses);
    }
}

package io.gossip.grpc;

import io.grpc.NameResolver;
import io.grpc.SynchronizationContext;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The IP addresses of the hosts that a channel calls. Each host name is looked up separately on the channel's offload executor, so a slow
 * lookup delays neither the channel nor changes of other instances. All methods run in the channel's synchronization context.
 */
final class HostAddresses {
    private static final long RETRY_SECONDS = 1;
    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");

    private final NameResolver.Args channel;
    private final Lookup lookup;
    private final Runnable onLookup;
    private final Map<String, Host> hosts = new HashMap<>();

    /** Looks up a host name, and may block. */
    @FunctionalInterface
    interface Lookup {
        InetAddress[] addressesOf(String name) throws UnknownHostException;
    }

    /** @param onLookup called in the synchronization context when a lookup has ended */
    HostAddresses(final NameResolver.Args channel, final Lookup lookup, final Runnable onLookup) {
        this.channel = channel;
        this.lookup = lookup;
        this.onLookup = onLookup;
    }

    /** Starts to resolve those of the hosts that are new, and forgets all hosts that are not among them. */
    void track(final Set<String> names) {
        hosts.keySet().retainAll(names);
        names.forEach(name -> hosts.computeIfAbsent(name, Host::new));
        hosts.values().stream().filter(host -> host.addresses == null).forEach(Host::resolve);
    }

    /** Forgets all hosts. Running lookups and scheduled retries have no further effect. */
    void clear() {
        hosts.clear();
    }

    /** Resolves all hosts again. Their present addresses stay valid until there are new ones. */
    void refresh() {
        hosts.values().forEach(Host::resolve);
    }

    /** Returns the addresses of a tracked host, or an empty list if no lookup has succeeded. */
    List<InetAddress> of(final String name) {
        final List<InetAddress> addresses = hosts.get(name).addresses;
        return addresses == null ? List.of() : addresses;
    }

    /** Returns whether the first lookup of any host is still running. */
    boolean isPending() {
        return hosts.values().stream().anyMatch(host -> host.addresses == null);
    }

    private static List<InetAddress> find(final Lookup lookup, final String name) {
        try {
            return List.of(lookup.addressesOf(name));
        } catch (final UnknownHostException | RuntimeException e) {
            return List.of();
        }
    }

    private final class Host {
        private final String name;
        /** Null until the first lookup has ended. */
        private @Nullable List<InetAddress> addresses;

        private boolean isLookingUp;
        private SynchronizationContext.@Nullable ScheduledHandle retry;

        Host(final String name) {
            this.name = name;
        }

        void resolve() {
            if (name.contains(":")) {
                // With brackets the JDK only parses the text, even if it is malformed.
                addresses = find(InetAddress::getAllByName, "[" + name + "]");
            } else if (IPV4.matcher(name).matches()) {
                addresses = find(InetAddress::getAllByName, name);
            } else if (!isLookingUp && isTracked()) {
                startLookup();
            }
        }

        private boolean isTracked() {
            return equals(hosts.get(name));
        }

        private void startLookup() {
            isLookingUp = true;
            final SynchronizationContext context = channel.getSynchronizationContext();
            try {
                channel.getOffloadExecutor().execute(() -> {
                    final List<InetAddress> found = find(lookup, name);
                    context.execute(() -> onFound(found));
                });
            } catch (final RejectedExecutionException e) {
                // The application may supply a bounded executor. An exception here would disable the channel.
                context.executeLater(() -> onFound(List.of()));
            }
        }

        private void onFound(final List<InetAddress> found) {
            isLookingUp = false;
            if (!isTracked()) {
                return;
            }
            if (addresses == null || !found.isEmpty()) {
                addresses = found;
            }
            // While other instances are reachable, the channel has no reason to ask for a refresh.
            if (found.isEmpty() && (retry == null || !retry.isPending())) {
                retry = channel.getSynchronizationContext()
                        .schedule(
                                this::resolve, RETRY_SECONDS, TimeUnit.SECONDS, channel.getScheduledExecutorService());
            }
            onLookup.run();
        }
    }
}

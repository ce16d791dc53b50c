package io.gossip.services;

import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.spi.service.ServiceOffer;
import java.net.URI;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A process that offers a service. Two instances are equal if their member, service, address and offer are. Thread-safe. */
public final class Instance {
    private final NodeId node;
    private final String service;
    private final NodeAddress address;
    private final ServiceOffer offer;
    /** The number of outstanding requests from this process to each instance. Idle instances have no entry. */
    private final Map<Instance, Integer> open;

    private volatile @Nullable URI uri;

    Instance(
            final NodeId node,
            final String service,
            final NodeAddress address,
            final ServiceOffer offer,
            final Map<Instance, Integer> open) {
        this.node = node;
        this.service = service;
        this.address = address;
        this.offer = offer;
        this.open = open;
    }

    /** {@return the id of the member that offers the service} */
    public NodeId node() {
        return node;
    }

    /** {@return the name of the service, in lower case} */
    public String service() {
        return service;
    }

    /** {@return the address of its server} */
    public NodeAddress address() {
        return address;
    }

    /** {@return whether its server uses HTTPS} */
    public boolean isSecure() {
        return offer.record().isSecure();
    }

    /** {@return its zone, or an empty string} */
    public String zone() {
        return offer.record().zone();
    }

    /** {@return its application version, or an empty string} */
    public String version() {
        return offer.record().version();
    }

    /** {@return the {@linkplain Endpoint#metadata metadata} of its endpoint, unmodifiable and in the order of names} */
    public Map<String, String> metadata() {
        return offer.metadata();
    }

    /** {@return {@code http://host:port}, or the same with {@code https}} */
    public URI uri() {
        URI known = uri;
        if (known == null) {
            known = URI.create((isSecure() ? "https://" : "http://") + address);
            uri = known;
        }
        return known;
    }

    /**
     * Counts an outstanding request, so that {@link Services#choose} prefers less loaded instances:
     * {@code try (OpenRequest request = instance.begin()) { … }}.
     *
     * @return the request, to be closed when it has ended
     */
    public OpenRequest begin() {
        return new OpenRequest(this, open);
    }

    int openRequests() {
        return open.getOrDefault(this, 0);
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof final Instance that
                && node.equals(that.node)
                && service.equals(that.service)
                && address.equals(that.address)
                && offer.equals(that.offer);
    }

    @Override
    public int hashCode() {
        return node.hashCode() * 31 + address.hashCode();
    }

    /** Returns the service, member and address, without control characters. */
    @Override
    public String toString() {
        return service + " of " + node + " at " + address;
    }
}

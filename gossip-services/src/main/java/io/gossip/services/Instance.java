package io.gossip.services;

import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.spi.service.ServiceOffer;
import java.net.URI;
import java.util.Map;

/** A process that offers a service, and where. Equal to another when all that it says is. Any thread. */
public final class Instance {
    private final NodeId node;
    private final String service;
    private final NodeAddress address;
    private final ServiceOffer offer;
    /** Requests of this process that are not answered, by instance; none where there is none. */
    private final Map<Instance, Integer> open;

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

    /** {@return the member that this is} */
    public NodeId node() {
        return node;
    }

    /** {@return its service, in lower case} */
    public String service() {
        return service;
    }

    /** {@return where it takes requests} */
    public NodeAddress address() {
        return address;
    }

    /** {@return whether by HTTPS} */
    public boolean isSecure() {
        return offer.record().isSecure();
    }

    /** {@return the zone it says to be in; empty when it says none} */
    public String zone() {
        return offer.record().zone();
    }

    /** {@return the version it says to be of; empty when it says none} */
    public String version() {
        return offer.record().version();
    }

    /** {@return the {@linkplain Endpoint#metadata metadata} of its endpoint, unmodifiable and in the order of names} */
    public Map<String, String> metadata() {
        return offer.metadata();
    }

    /** {@return {@code http://host:port}, or the same with {@code https}} */
    public URI uri() {
        return URI.create((isSecure() ? "https://" : "http://") + address);
    }

    /**
     * Counts a request, so that others go where fewer are open: {@code try (OpenRequest request = instance.begin()) { … }}.
     *
     * @return to be closed when it is answered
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

    /** Its service, member and address: nothing in it moves a cursor or begins a line. */
    @Override
    public String toString() {
        return service + " of " + node + " at " + address;
    }
}

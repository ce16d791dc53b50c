package io.gossip.core.send;

import io.gossip.NodeAddress;
import io.gossip.spi.Transport;
import java.util.List;
import java.util.Set;

/** Asks the transport where an address leads, and whether a process listens there. Sends no packet. Protocol thread only. */
public final class Destinations {
    private final Transport transport;

    Destinations(final Transport transport) {
        this.transport = transport;
    }

    /** @return everywhere a destination leads, see {@link Transport#addressesOf} */
    public List<NodeAddress> addressesOf(final NodeAddress destination) {
        return transport.addressesOf(destination);
    }

    /** @return whether the address, which may be a name, leads to the source of a datagram: to its host and its port */
    public boolean leadsTo(final NodeAddress address, final NodeAddress source) {
        return address.equals(source) || transport.addressesOf(address).contains(source);
    }

    /** @return the same for any port of that host: on the reliable lane the source is not where its sender listens */
    public boolean isOnHostOf(final NodeAddress address, final NodeAddress source) {
        for (final NodeAddress place : transport.addressesOf(address)) {
            if (place.host().equals(source.host())) {
                return true;
            }
        }
        return address.host().equals(source.host());
    }

    /** @return whether a name is late to lead to where its owner was heard from, see {@link Transport#isElsewhere} */
    public boolean isElsewhere(final NodeAddress destination, final NodeAddress source) {
        return transport.isElsewhere(destination, source);
    }

    /** The owner of a name answers at that place, see {@link Transport#redirect}. */
    public void redirect(final NodeAddress destination, final NodeAddress source) {
        transport.redirect(destination, source);
    }

    /** Nobody answers there, see {@link Transport#onSilence}. */
    public void onSilence(final NodeAddress destination) {
        transport.onSilence(destination);
    }

    /** Keeps connections open to these, see {@link Transport#watch}. */
    public void watch(final Set<NodeAddress> destinations) {
        transport.watch(destinations);
    }

    /** Finds out whether somebody listens there, see {@link Transport#knock}. */
    public void knock(final NodeAddress destination) {
        transport.knock(destination);
    }
}

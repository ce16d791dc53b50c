package io.gossip.core.net.address;

import io.gossip.NodeAddress;
import io.gossip.spi.Arguments;
import io.gossip.spi.address.IpLiteral;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Names the senders of packets. Those seen lately are remembered, so that naming them again allocates nothing. Bounded:
 * the one not seen for longest gives way. One thread.
 */
public final class SourceAddresses {
    private static final float LOAD_FACTOR = 0.75f;
    private static final int INITIAL_CAPACITY = 64;

    private final LinkLocalZones zones;
    private final Map<SocketAddress, NodeAddress> known;
    private SocketAddress lastSeen;
    private NodeAddress lastNamed;

    /**
     * @param capacity number of senders remembered
     * @param zones told by which interface packets come
     */
    public SourceAddresses(final int capacity, final LinkLocalZones zones) {
        this.zones = Arguments.notNull(zones, "zones");
        known = new LinkedHashMap<>(INITIAL_CAPACITY, LOAD_FACTOR, true) {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(final Map.Entry<SocketAddress, NodeAddress> eldest) {
                return size() > capacity;
            }
        };
    }

    /**
     * @param source as the JDK reports it: an {@link InetSocketAddress} with an address
     * @return the same as a node address, the host a canonical literal without a zone, as the sender tells it, too
     */
    public NodeAddress nameOf(final SocketAddress source) {
        // The JDK hands out the same object while the sender stays the same.
        if (source != lastSeen) {
            zones.onPacketFrom(((InetSocketAddress) source).getAddress());
            NodeAddress name = known.get(source);
            if (name == null) {
                name = toNodeAddress((InetSocketAddress) source);
                known.put(source, name);
            }
            lastSeen = source;
            lastNamed = name;
        }
        return lastNamed;
    }

    /** @return the same address as others tell it: without a zone */
    public static NodeAddress toNodeAddress(final InetSocketAddress source) {
        return new NodeAddress(
                LinkLocalZones.strip(
                        IpLiteral.format(Arguments.notNull(source, "source").getAddress())),
                source.getPort());
    }
}

package io.gossip.core.net.address;

import io.gossip.spi.Arguments;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Chooses the zone, that is the network interface, for link-local IPv6 addresses (RFC 4291, section 2.5.6). Zones are local to a machine
 * (RFC 4007, section 6), so nodes exchange addresses without them. If the bind address has a zone, that zone is always used. Otherwise an
 * address gets the zone of its last packet, or else that of the last link-local packet from any address. The least recently used addresses
 * are forgotten. Not thread-safe.
 */
public final class LinkLocalZones {
    private static final int CAPACITY = 4_096;
    private static final float LOAD_FACTOR = 0.75f;

    private final Map<InetAddress, Inet6Address> zonedSources = new LinkedHashMap<>(0, LOAD_FACTOR, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(final Map.Entry<InetAddress, Inet6Address> eldest) {
            return size() > CAPACITY;
        }
    };

    private final boolean isFixed;
    private Inet6Address latest;

    /** @param bound the address that this node listens on */
    public LinkLocalZones(final InetAddress bound) {
        isFixed = isZoned(Arguments.notNull(bound, "bound"));
        latest = isFixed ? (Inet6Address) bound : null;
    }

    private static boolean isZoned(final InetAddress address) {
        return address.isLinkLocalAddress() && address instanceof final Inet6Address ipv6 && ipv6.getScopeId() != 0;
    }

    /** Records the zone of a received packet. Does not allocate if the zone is unchanged. */
    public void onPacketFrom(final InetAddress source) {
        if (isFixed || !isZoned(source)) {
            return;
        }
        final Inet6Address zoned = (Inet6Address) source;
        final Inet6Address known = zonedSources.get(source);
        if (known == null || known.getScopeId() != zoned.getScopeId()) {
            zonedSources.put(source, zoned);
        }
        latest = zoned;
    }

    /** Returns whether the address needs a zone and has none. */
    static boolean isMissing(final InetAddress address) {
        return address instanceof Inet6Address && address.isLinkLocalAddress() && !isZoned(address);
    }

    /** Returns the scope id for the address, or 0 if it is unknown. */
    int of(final InetAddress address) {
        final Inet6Address known = zonedSources.getOrDefault(address, latest);
        return known == null ? 0 : known.getScopeId();
    }

    /** Returns the address with the given scope id. */
    static InetAddress with(final InetAddress address, final int zone) {
        try {
            return Inet6Address.getByAddress(null, address.getAddress(), zone);
        } catch (final UnknownHostException e) {
            throw new IllegalArgumentException("not an IPv6 address, address=" + address, e);
        }
    }

    /** {@return the host without the {@code %zone} suffix of an IPv6 literal} */
    public static String strip(final String host) {
        final int zone = Arguments.notNull(host, "host").indexOf('%');
        return zone < 0 || host.indexOf(':') < 0 ? host : host.substring(0, zone);
    }
}

package io.gossip.core.net.address;

import io.gossip.spi.Arguments;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * By which interface link-local addresses (RFC 4291, section 2.5.6) are reached. What an interface is called, or which number it has,
 * is a matter of each machine alone (RFC 4007, section 6), so nodes tell each other addresses without it. Here it is the
 * one that packets from that address came in by last; before there were any, that of the address this node listens on, or else
 * the one by which the last packet of all came. Bounded: the address not heard for longest gives way. One thread.
 */
public final class LinkLocalZones {
    private static final int CAPACITY = 4_096;
    private static final float LOAD_FACTOR = 0.75f;

    private final Map<InetAddress, Inet6Address> heard = new LinkedHashMap<>(0, LOAD_FACTOR, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(final Map.Entry<InetAddress, Inet6Address> eldest) {
            return size() > CAPACITY;
        }
    };

    private final boolean isFixed;
    private Inet6Address latest;

    /** @param bound what this node listens on; one with a zone is reached by that alone */
    public LinkLocalZones(final InetAddress bound) {
        isFixed = isZoned(Arguments.notNull(bound, "bound"));
        latest = isFixed ? (Inet6Address) bound : null;
    }

    private static boolean isZoned(final InetAddress address) {
        return address.isLinkLocalAddress() && address instanceof final Inet6Address ipv6 && ipv6.getScopeId() != 0;
    }

    /** A packet came from there; allocates nothing when it came by the same way as the last one. */
    public void onHeard(final InetAddress source) {
        if (isFixed || !isZoned(source)) {
            return;
        }
        final Inet6Address zoned = (Inet6Address) source;
        final Inet6Address known = heard.get(source);
        if (known == null || known.getScopeId() != zoned.getScopeId()) {
            heard.put(source, zoned);
        }
        latest = zoned;
    }

    /** @return whether it has to be said by which interface the address is reached, and the address does not say it */
    static boolean isMissing(final InetAddress address) {
        return address instanceof Inet6Address && address.isLinkLocalAddress() && !isZoned(address);
    }

    /** @return the number of the interface by which the address is reached, 0 when it is not known */
    int of(final InetAddress address) {
        final Inet6Address known = heard.getOrDefault(address, latest);
        return known == null ? 0 : known.getScopeId();
    }

    /** @return the address as this machine reaches it by that interface */
    static InetAddress with(final InetAddress address, final int zone) {
        try {
            return Inet6Address.getByAddress(null, address.getAddress(), zone);
        } catch (final UnknownHostException e) {
            throw new IllegalArgumentException("no IPv6 address, address=" + address, e);
        }
    }

    /** @return an IP literal or a name without the zone that may stand behind {@code %} in it */
    public static String strip(final String host) {
        final int zone = Arguments.notNull(host, "host").indexOf('%');
        return zone < 0 || host.indexOf(':') < 0 ? host : host.substring(0, zone);
    }
}

package io.gossip.core.shell.address;

import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.spi.Arguments;
import io.gossip.spi.address.IpLiteral;
import io.gossip.spi.address.NameService;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;

/** From names to all addresses that they stand for. */
public final class Names {
    /** The system's own. */
    public static final NameService SYSTEM = InetAddress::getAllByName;

    private Names() {}

    /** @throws InvalidValueException when nobody can be reached there */
    public static NodeAddress reachable(final NodeAddress value, final String name) {
        if (Arguments.notNull(value, name).port() == 0) {
            throw new InvalidValueException("port 0 cannot be reached, " + name + "=" + value);
        }
        return value;
    }

    /**
     * Looks all up anew; blocks.
     *
     * @param names names or literals, with ports
     * @return their addresses as canonical literals, each once
     * @throws UnknownHostException when there are names and none has an address, or nobody can say: one that is gone does not hide the
     *     others
     */
    public static Set<NodeAddress> lookUp(final Collection<NodeAddress> names) throws UnknownHostException {
        return lookUp(names, SYSTEM);
    }

    /** The same by another name service than the system's. */
    public static Set<NodeAddress> lookUp(final Collection<NodeAddress> names, final NameService service)
            throws UnknownHostException {
        final Set<NodeAddress> found = new LinkedHashSet<>();
        UnknownHostException failure = null;
        for (final NodeAddress name : names) {
            try {
                for (final InetAddress address : service.lookup(name.host())) {
                    found.add(new NodeAddress(IpLiteral.format(address), name.port()));
                }
            } catch (final UnknownHostException e) {
                failure = e;
            }
        }
        if (found.isEmpty() && failure != null) {
            throw failure;
        }
        return found;
    }
}

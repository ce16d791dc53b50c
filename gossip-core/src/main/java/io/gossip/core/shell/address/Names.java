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
import java.util.function.Consumer;

/** Resolves host names to all of their addresses. */
public final class Names {
    /** The system's resolver. */
    public static final NameService SYSTEM = InetAddress::getAllByName;

    private Names() {}

    /**
     * Returns the address if it is a valid destination.
     *
     * @throws InvalidValueException if it is null or its port is 0
     */
    public static NodeAddress reachable(final NodeAddress value, final String name) {
        if (Arguments.notNull(value, name).port() == 0) {
            throw new InvalidValueException("port 0 cannot be reached, " + name + "=" + value);
        }
        return value;
    }

    /**
     * Resolves names with the system's resolver, and blocks. Names that fail are skipped if any other succeeds.
     *
     * @param names host names or IP literals, with ports
     * @return the distinct addresses as canonical literals
     * @throws UnknownHostException if all names fail
     */
    public static Set<NodeAddress> lookUp(final Collection<NodeAddress> names) throws UnknownHostException {
        return lookUp(names, SYSTEM);
    }

    /** Resolves names with the given resolver. */
    public static Set<NodeAddress> lookUp(final Collection<NodeAddress> names, final NameService service)
            throws UnknownHostException {
        return lookUp(names, service, address -> {});
    }

    /** Resolves names in turn, and passes each address to {@code onFound} before it resolves the next name. */
    public static Set<NodeAddress> lookUp(
            final Collection<NodeAddress> names, final NameService service, final Consumer<NodeAddress> onFound)
            throws UnknownHostException {
        final Set<NodeAddress> found = new LinkedHashSet<>();
        UnknownHostException failure = null;
        for (final NodeAddress name : names) {
            try {
                for (final InetAddress address : service.lookup(name.host())) {
                    final NodeAddress resolved = new NodeAddress(IpLiteral.format(address), name.port());
                    if (found.add(resolved)) {
                        onFound.accept(resolved);
                    }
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

package io.gossip.core.shell.transport;

import io.gossip.GossipException;
import io.gossip.InvalidValueException;
import io.gossip.core.shell.system.Providers;
import io.gossip.spi.TransportProvider;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the transport a user means: the one named, or the only one present. */
public final class TransportChoice {
    /** System property that names the transport where the configuration does not. */
    static final String PROPERTY = "io.gossip.transport";

    private TransportChoice() {}

    /**
     * @param named what the configuration says
     * @return the provider
     * @throws InvalidValueException when there is none of that name; the message lists those present
     * @throws GossipException when there is none at all, or several and no choice
     */
    public static TransportProvider find(final Optional<String> named) {
        return choose(present(), named.isPresent() ? named : Optional.ofNullable(System.getProperty(PROPERTY)));
    }

    private static Map<String, TransportProvider> present() {
        final Map<String, TransportProvider> byName = new TreeMap<>();
        for (final TransportProvider provider : Providers.find(TransportProvider.class, "a transport")) {
            byName.put(provider.name(), provider);
        }
        return byName;
    }

    /** @param present by name */
    static TransportProvider choose(final Map<String, TransportProvider> present, final Optional<String> named) {
        if (present.isEmpty()) {
            throw new GossipException("no transport found, add the module io.gossip:gossip-transport-udp, or"
                    + " io.gossip:gossip-transport-aeron");
        }
        if (named.isPresent()) {
            final TransportProvider chosen = present.get(named.get());
            if (chosen == null) {
                throw new InvalidValueException(
                        "no such transport, transport='" + named.get() + "' present=" + present.keySet());
            }
            return chosen;
        }
        if (present.size() > 1) {
            throw new GossipException("several transports are available, choose one with transport(\"…\") or -D"
                    + PROPERTY + ", present=" + present.keySet());
        }
        return present.values().iterator().next();
    }
}

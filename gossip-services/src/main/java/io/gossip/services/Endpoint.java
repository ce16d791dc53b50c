package io.gossip.services;

import io.gossip.InvalidValueException;
import io.gossip.spi.service.ServiceOffer;
import io.gossip.spi.service.ServiceRecord;
import java.util.HashMap;
import java.util.Map;

/**
 * Where this process takes requests, and of which version it is: {@code Endpoint.at(8443).https().version("2.3")}. Immutable. Text has at
 * most 100 characters, no blanks, and nothing that cannot be seen.
 */
public final class Endpoint {
    private final boolean isSecure;
    private final int port;
    private final String host;
    private final String version;
    private final Map<String, String> metadata;

    private Endpoint(
            final boolean isSecure,
            final int port,
            final String host,
            final String version,
            final Map<String, String> metadata) {
        this.isSecure = isSecure;
        this.port = port;
        this.host = host;
        this.version = version;
        this.metadata = metadata;
        // Refused here and not when it is offered.
        offer("", "");
    }

    /**
     * {@return that port at this member's address, by HTTP}
     *
     * @param port the one that the server really has, 1 to 65535
     * @throws InvalidValueException when it is out of range
     */
    public static Endpoint at(final int port) {
        return new Endpoint(false, port, "", "", Map.of());
    }

    /** {@return the same by HTTPS} */
    public Endpoint https() {
        return new Endpoint(true, port, host, version, metadata);
    }

    /**
     * {@return the same there}
     *
     * @param name of a host or an IP address, where others reach the server under another than this member
     * @throws InvalidValueException when it is null or no such name
     */
    public Endpoint host(final String name) {
        return new Endpoint(isSecure, port, name, version, metadata);
    }

    /**
     * {@return the same with it}
     *
     * @param name of the application's version
     * @throws InvalidValueException when it is null or has what it must not
     */
    public Endpoint version(final String name) {
        return new Endpoint(isSecure, port, host, name, metadata);
    }

    /**
     * {@return this endpoint with a metadata entry, which callers read from {@link Instance#metadata}}
     *
     * @param name replaces an earlier entry of the same name; must not contain {@code =}
     * @param value the value, for example the port of a management server
     * @throws InvalidValueException if an argument is null, empty or malformed, or there would be more than 16 entries
     */
    public Endpoint metadata(final String name, final String value) {
        final Map<String, String> entries = new HashMap<>(metadata);
        entries.put(name, value);
        return new Endpoint(isSecure, port, host, version, entries);
    }

    ServiceOffer offer(final String zone, final String process) {
        return new ServiceOffer(new ServiceRecord(true, isSecure, port, host, zone, version, process), metadata);
    }
}

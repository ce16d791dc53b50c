package io.gossip.spring;

import io.gossip.Gossiper;
import io.gossip.InvalidValueException;
import io.gossip.services.Endpoint;
import io.gossip.spi.service.ServiceRecord;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.springframework.core.env.Environment;

/** The name and address under which this application is offered. Values are read on each call, because ports are assigned at the start. */
final class ApplicationEndpoint {
    private final Gossiper node;
    private final Environment environment;

    ApplicationEndpoint(final Gossiper node, final Environment environment) {
        this.node = node;
        this.environment = environment;
    }

    /** Returns the service name, which is empty if the application has no name. */
    String service() {
        return ServiceName.of(environment.getProperty("spring.application.name", ""));
    }

    String version() {
        return ServiceName.of(environment.getProperty("spring.application.version", ""));
    }

    /** Returns the port on which the web server listens, or 0 if there is none yet. */
    int port() {
        return Math.max(0, environment.getProperty("local.server.port", Integer.class, 0));
    }

    String host() {
        return boundHost("server.address").orElseGet(() -> node.address().host());
    }

    boolean isSecure() {
        return environment.getProperty("server.ssl.enabled", Boolean.class, true)
                && Stream.of("bundle", "key-store", "certificate")
                        .anyMatch(name -> environment.containsProperty("server.ssl." + name));
    }

    /** Returns the address of a separate management server, under the names that Spring Boot Admin reads. */
    Map<String, String> metadata() {
        final Map<String, String> metadata = new TreeMap<>();
        final int managementPort = environment.getProperty("local.management.port", Integer.class, 0);
        if (managementPort > 0 && managementPort != port()) {
            metadata.put("management.port", String.valueOf(managementPort));
            boundHost("management.server.address").ifPresent(host -> metadata.put("management.address", host));
        }
        return metadata;
    }

    /**
     * Returns what to offer, or nothing if the application has no name or no web server, or its node is an onlooker.
     *
     * @throws InvalidValueException if the name or the version cannot be offered
     */
    Optional<Endpoint> endpoint() {
        if (node.moduleSupport().isOnlooker() || port() == 0 || service().isEmpty()) {
            return Optional.empty();
        }
        Endpoint endpoint;
        try {
            ServiceRecord.key(service());
            endpoint = Endpoint.at(port()).version(version());
        } catch (final InvalidValueException e) {
            throw new InvalidValueException(
                    "the application cannot be offered as a service: change spring.application.name or"
                            + " spring.application.version, or set"
                            + " spring.cloud.service-registry.auto-registration.enabled=false; " + e.getMessage(),
                    e);
        }
        for (final Map.Entry<String, String> entry : metadata().entrySet()) {
            endpoint = endpoint.metadata(entry.getKey(), entry.getValue());
        }
        endpoint = boundHost("server.address").map(endpoint::host).orElse(endpoint);
        return Optional.of(isSecure() ? endpoint.https() : endpoint);
    }

    /**
     * Returns the IP address to which a property binds a server. It is empty if the server is reached at the node's advertised address:
     * when it listens on all interfaces, or on the node's own bind address, which a NAT may translate.
     */
    private Optional<String> boundHost(final String property) {
        final String value = environment.getProperty(property, "").strip();
        if (value.isEmpty() || isNodeBoundTo(value)) {
            return Optional.empty();
        }
        try {
            final InetAddress address = InetAddress.getByName(value);
            return address.isAnyLocalAddress() ? Optional.empty() : Optional.of(address.getHostAddress());
        } catch (final UnknownHostException e) {
            throw new InvalidValueException("unknown host: change the property, " + property + "='" + value + "'", e);
        }
    }

    /** Asks the node, because {@code gossip.bind} may lack a port, or name an interface or a network. */
    private boolean isNodeBoundTo(final String address) {
        if (environment.getProperty("gossip.bind", "").isBlank()) {
            return false;
        }
        final String host = node.configuration().bind().host();
        return address.equals(host) || address.equals("[" + host + "]");
    }
}

package io.gossip.transport.aeron;

import io.aeron.Aeron;
import io.gossip.InvalidValueException;
import io.gossip.spi.Arguments;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportConfiguration;
import io.gossip.spi.TransportProvider;
import io.gossip.spi.address.BindAddress;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Opens Aeron transports. The provider named {@code aeron} creates its own Aeron client, for an embedded driver or for the one that the
 * option {@code aeronDirectory} names. {@link #using(Aeron)} returns a provider for the application's client:
 *
 * <pre>{@code
 * Gossiper node = Gossiper.node("a").transportProvider(AeronTransportProvider.using(aeron)).build();
 * }</pre>
 *
 * <p>The options are listed in docs/transport-aeron.md. Lengths are in bytes, and the names of times end in {@code Ms} or {@code Us}.
 */
public final class AeronTransportProvider implements TransportProvider {
    /** The name, {@value}. */
    public static final String NAME = "aeron";

    /** The options that configure a client or a driver of the transport's own. */
    private static final List<AeronOption> OWN_CLIENT_OPTIONS = List.of(
            AeronOption.AERON_DIRECTORY,
            AeronOption.EMBEDDED_DIRECTORY,
            AeronOption.DRIVER_TIMEOUT,
            AeronOption.THREADING_MODE);

    private final Optional<Supplier<Aeron>> applicationClient;

    /** For {@link java.util.ServiceLoader}; needs no JVM flag yet. */
    public AeronTransportProvider() {
        this(Optional.empty());
    }

    private AeronTransportProvider(final Optional<Supplier<Aeron>> applicationClient) {
        this.applicationClient = applicationClient;
    }

    /**
     * Returns a provider whose transports use the application's client. A transport never closes the client, and removes the publications,
     * subscriptions, counter and handlers that it added. Close the node before the client. If the client closes first, for example because
     * its driver died, the node can no longer communicate; {@link #reconnecting} avoids that.
     *
     * @param aeron a connected client with a real client lock. If it uses a conductor or driver invoker, the application keeps invoking it
     * @return a provider for {@link io.gossip.GossiperBuilder#transportProvider}
     * @throws InvalidValueException when the client is null
     */
    public static AeronTransportProvider using(final Aeron aeron) {
        Arguments.notNull(aeron, "aeron");
        return reconnecting(() -> aeron);
    }

    /**
     * Returns a provider like {@link #using} for an application that replaces its client after the loss of the driver.
     *
     * @param clients returns the application's current client. It is called when a transport opens. After that client has closed, it is
     *     called five times a second on a background thread until it returns an open one
     * @return a provider for {@link io.gossip.GossiperBuilder#transportProvider}
     * @throws InvalidValueException when the supplier is null
     */
    public static AeronTransportProvider reconnecting(final Supplier<Aeron> clients) {
        return new AeronTransportProvider(Optional.of(Arguments.notNull(clients, "clients")));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Transport open(final TransportConfiguration configuration) {
        Arguments.notNull(configuration, "configuration");
        final AeronTransportConfig.Builder builder = AeronTransportConfig.builder(configuration.bind())
                .advertise(configuration.advertise().orElse(null));
        for (final Map.Entry<String, String> option : configuration.options().entrySet()) {
            final AeronOption known = AeronOption.of(option.getKey());
            if (applicationClient.isPresent() && OWN_CLIENT_OPTIONS.contains(known)) {
                throw new InvalidValueException("the option does not apply to the application's Aeron client, "
                        + option.getKey() + "='" + option.getValue() + "'; remove it");
            }
            known.apply(builder, option.getValue());
        }
        return Opening.open(builder.build(), builder.clientConfig(), applicationClient);
    }

    @Override
    public TransportConfiguration prepare(final TransportConfiguration configuration) {
        return BindAddress.lookUp(configuration, InetAddress::getAllByName);
    }
}

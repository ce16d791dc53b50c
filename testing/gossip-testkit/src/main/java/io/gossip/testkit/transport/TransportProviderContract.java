package io.gossip.testkit.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.spi.Lane;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportConfiguration;
import io.gossip.spi.TransportException;
import io.gossip.spi.TransportProvider;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;

/**
 * Runs the whole {@link TransportContract} on transports that a provider opens, and tests the provider as a node uses it: its name, its
 * registration, its options and the advertised address.
 *
 * <pre>{@code
 * class MyTransportTest extends TransportProviderContract {
 *     protected TransportProvider provider() { return new MyTransportProvider(); }
 * }
 * }</pre>
 */
public abstract class TransportProviderContract extends TransportContract {
    private static final String UNKNOWN_OPTION = "noSuchOption";
    /** No packet is sent there. */
    private static final String ADVERTISED_HOST = "127.0.0.2";

    /** For subclasses. */
    protected TransportProviderContract() {}

    /** {@return the provider under test} */
    protected abstract TransportProvider provider();

    /** {@return the options with which every transport is opened; none by default} */
    protected Map<String, String> options() {
        return Map.of();
    }

    /** {@return a bind address that yields a free address each time it is opened; {@code 127.0.0.1:0} by default} */
    protected NodeAddress bindAddress() {
        return new NodeAddress("127.0.0.1", 0);
    }

    /** {@return whether the transport can advertise another address than it binds} If not, the provider must refuse such an address. */
    protected boolean supportsAdvertise() {
        return true;
    }

    /** {@return whether the provider is registered as a service} Return false if applications pass it to the builder instead. */
    protected boolean isRegistered() {
        return true;
    }

    @Override
    protected Transport open() {
        return openAgain(bindAddress());
    }

    @Override
    protected Transport openAgain(final NodeAddress address) {
        return provider().open(new TransportConfiguration(address, Optional.empty(), options()));
    }

    private TransportPeer advertising(final NodeAddress bind, final NodeAddress advertise) {
        return track(provider().open(new TransportConfiguration(bind, Optional.of(advertise), options())));
    }

    /** Users choose a transport by this name. */
    @Test
    public void shouldHaveANameInLowerCase() {
        final String name = provider().name();
        assertFalse(name.isBlank(), "the name is blank");
        assertEquals(name.toLowerCase(Locale.ROOT), name);
    }

    /** A node looks for its transport with {@link ServiceLoader}. */
    @Test
    public void shouldBeRegisteredAsAService() {
        assumeTrue(isRegistered(), "the provider is passed to the builder");
        final Class<?> type = provider().getClass();
        assertTrue(
                ServiceLoader.load(TransportProvider.class, type.getClassLoader()).stream()
                        .anyMatch(found -> found.get().getClass() == type),
                "the provider is missing from META-INF/services/io.gossip.spi.TransportProvider, provider="
                        + type.getName());
    }

    /** A misspelt option must not be ignored. */
    @Test
    public void shouldRefuseAnUnknownOptionAndNameIt() {
        final Map<String, String> options = new HashMap<>(options());
        options.put(UNKNOWN_OPTION, "1");
        final TransportConfiguration configuration =
                new TransportConfiguration(bindAddress(), Optional.empty(), options);
        final String message = assertThrows(
                        InvalidValueException.class, () -> track(provider().open(configuration)))
                .getMessage();
        assertTrue(message.contains(UNKNOWN_OPTION), message);
        for (final String known : options().keySet()) {
            assertTrue(message.contains(known), () -> "the known option " + known + " is not listed: " + message);
        }
    }

    /** Peers are given the advertised address, while packets arrive at the bind address. */
    @Test
    public void shouldAdvertiseTheGivenAddressOrRefuseIt() {
        final TransportPeer sender = peer();
        final TransportPeer earlier = peer();
        final NodeAddress bind = earlier.address();
        earlier.close();
        final NodeAddress advertise = new NodeAddress(ADVERTISED_HOST, bind.port() % NodeAddress.MAX_PORT + 1);
        if (!supportsAdvertise()) {
            assertThrows(InvalidValueException.class, () -> advertising(bind, advertise));
            return;
        }
        final TransportPeer receiver = advertising(bind, advertise);
        assertEquals(advertise, receiver.address());
        TransportPeer.until(() -> sender.send(Lane.RELIABLE, bind, new byte[1]) == Transport.SENT, sender, receiver);
        TransportPeer.until(() -> !receiver.received().isEmpty(), receiver, sender);
    }

    /** An advertised port of 0 stands for the port that was bound. */
    @Test
    public void shouldAdvertiseTheBoundPortInPlaceOfPortZeroOrRefuseIt() {
        final NodeAddress advertise = new NodeAddress(ADVERTISED_HOST, 0);
        if (!supportsAdvertise()) {
            assertThrows(InvalidValueException.class, () -> advertising(bindAddress(), advertise));
            return;
        }
        final Transport transport = advertising(bindAddress(), advertise).transport();
        assertTrue(transport.boundAddress().port() > 0, "the bound port is 0");
        assertEquals(new NodeAddress(ADVERTISED_HOST, transport.boundAddress().port()), transport.localAddress());
    }

    /** The transport that holds the address is not disturbed. */
    @Test
    public void shouldRefuseAnAddressInUse() {
        final TransportPeer first = peer();
        assertThrows(TransportException.class, () -> track(openAgain(first.address())));
        assertStillWorks(first);
    }

    /** A node whose failure domain becomes active opens what the provider has prepared. */
    @Test
    public void shouldOpenWhatItHasPrepared() {
        final TransportProvider provider = provider();
        final TransportConfiguration prepared =
                provider.prepare(new TransportConfiguration(bindAddress(), Optional.empty(), options()));
        assertStillWorks(track(provider.open(prepared)));
    }
}

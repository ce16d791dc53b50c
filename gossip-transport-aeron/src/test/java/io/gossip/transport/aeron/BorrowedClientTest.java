package io.gossip.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.gossip.Gossiper;
import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.StoreKey;
import io.gossip.jqwik.DriverFolder;
import io.gossip.jqwik.FreePorts;
import io.gossip.spi.Lane;
import io.gossip.spi.TransportConfiguration;
import io.gossip.spi.TransportException;
import io.gossip.spi.TransportProvider;
import io.gossip.testkit.transport.TransportPeer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.agrona.concurrent.NoOpLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Transports on the application's Aeron client. */
@Tag("long")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BorrowedClientTest {
    private static final NodeAddress ANY = new NodeAddress("127.0.0.1", 0);

    private final List<TransportPeer> opened = new ArrayList<>();
    private ApplicationAeron application;

    @BeforeEach
    void connect(@DriverFolder final Path folder) {
        application = new ApplicationAeron(folder.resolve("driver"));
    }

    @AfterEach
    void closeAll() {
        opened.forEach(TransportPeer::close);
        application.close();
    }

    private TransportPeer open(final TransportProvider provider, final Map<String, String> options) {
        opened.add(new TransportPeer(provider.open(new TransportConfiguration(ANY, Optional.empty(), options))));
        return opened.get(opened.size() - 1);
    }

    private TransportPeer open(final Map<String, String> options) {
        return open(AeronTransportProvider.using(application.client()), options);
    }

    private List<String> announcements() {
        return application.counters("gossip").stream()
                .filter(label -> label.startsWith("gossip "))
                .toList();
    }

    private static void deliver(final TransportPeer from, final TransportPeer to) {
        for (final Lane lane : Lane.values()) {
            TransportPeer.until(
                    () -> {
                        from.send(lane, to, new byte[10]);
                        return to.received().stream().anyMatch(received -> received.lane() == lane);
                    },
                    from,
                    to);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "1"})
    void shouldLeaveTheClientOpenAndRemoveWhatItAdded(final String ipc) {
        final TransportPeer a = open(Map.of("ipc", ipc));
        final TransportPeer b = open(Map.of("ipc", ipc));
        deliver(a, b);
        assertFalse(application.counters("alias=gossip").isEmpty());

        a.close();
        b.close();

        TransportPeer.until(() -> application.counters("gossip").isEmpty(), a);
        assertFalse(application.client().isClosed());
        assertEquals(List.of(), application.errors());
    }

    @Test
    void shouldUseTheGivenStreamIdsAndChannelParameters() {
        final Map<String, String> options = Map.of(
                "ipc",
                "0",
                "packetStreamId",
                "1234501",
                "messageStreamId",
                "1234502",
                "channelParameters",
                "ttl=7|alias=mine");
        deliver(open(options), open(options));

        for (final String streamId : List.of(" 1234501 ", " 1234502 ")) {
            final List<String> labels = application.counters(streamId);
            assertFalse(labels.isEmpty(), streamId);
            assertTrue(labels.stream().allMatch(label -> label.contains("ttl=7|alias=mine")), labels::toString);
        }
    }

    @Test
    void shouldReportAeronsTextWhenTheDriverRefusesAChannelParameter() {
        final TransportException thrown =
                assertThrows(TransportException.class, () -> open(Map.of("channelParameters", "so-rcvbuf=plenty")));
        assertTrue(thrown.getMessage().contains("so-rcvbuf=plenty"), thrown::getMessage);
        assertTrue(thrown.getMessage().contains("error parsing long"), thrown::getMessage);
    }

    @Test
    void shouldWithdrawTheOldAddressWhenItMoves() {
        final TransportPeer a = open(Map.of());
        final NodeAddress moved = new NodeAddress("localhost", a.address().port());
        final List<String> before = List.of("gossip " + a.address());
        TransportPeer.until(() -> announcements().equals(before), a);

        a.transport().moveTo(moved);

        TransportPeer.until(() -> announcements().equals(List.of("gossip " + moved)), a);
    }

    @Test
    void shouldContinueOnTheClientThatReplacesAClosedOne() {
        final TransportProvider provider = AeronTransportProvider.reconnecting(application::client);
        final TransportPeer a = open(provider, Map.of());
        final TransportPeer b = open(provider, Map.of());
        deliver(a, b);
        final AeronCounters counters = ((AeronTransport) a.transport()).counters();

        application.client().close();
        TransportPeer.until(() -> counters.value(AeronCounter.DRIVER_CONNECTS_FAILED) > 0, a, b);
        application.connect();

        deliver(b, a);
        assertEquals(2, counters.value(AeronCounter.DRIVERS_CONNECTED));
    }

    @Test
    void shouldRefuseAClientOrAnOptionThatCannotWork() {
        final InvalidValueException option =
                assertThrows(InvalidValueException.class, () -> open(Map.of("threadingMode", "SHARED")));
        assertTrue(option.getMessage().contains("threadingMode='SHARED'"), option::getMessage);

        final Aeron unlocked = Aeron.connect(
                application.context().useConductorAgentInvoker(true).clientLock(NoOpLock.INSTANCE));
        final TransportProvider provider = AeronTransportProvider.using(unlocked);
        final TransportException unsafe = assertThrows(TransportException.class, () -> open(provider, Map.of()));
        assertTrue(unsafe.getMessage().contains("NoOpLock"), unsafe::getMessage);
        unlocked.close();
        final TransportException closed = assertThrows(TransportException.class, () -> open(provider, Map.of()));
        assertTrue(closed.getMessage().contains("client=closed"), closed::getMessage);
    }

    @Test
    void shouldReplicateBetweenNodesThatWereGivenTheProvider() {
        final StoreKey<String> key = StoreKey.utf8("role");
        final TransportProvider provider = AeronTransportProvider.using(application.client());
        try (Gossiper a = Gossiper.node("a").transportProvider(provider).build();
                Gossiper b = Gossiper.node("b").transportProvider(provider).build()) {
            a.start();
            b.start(a.address());
            a.updateSelf(key, "primary");
            assertTrue(b.await(store -> store.value(a.nodeId(), key).isPresent(), Duration.ofMinutes(1)));
            assertFalse(application.counters("gossip " + a.address()).isEmpty());
        }
        assertFalse(application.client().isClosed());
    }

    @Test
    void shouldShareAPortToWhichTheApplicationHasSubscribed() throws IOException {
        final NodeAddress address = new NodeAddress(ANY.host(), FreePorts.next());
        application.client().addSubscription("aeron:udp?endpoint=" + address, 10);

        opened.add(new TransportPeer(
                AeronTransportProvider.using(application.client()).open(TransportConfiguration.of(address))));

        deliver(open(Map.of("ipc", "0")), opened.get(0));
    }
}

package io.gossip.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.jqwik.DriverFolder;
import io.gossip.jqwik.FreePorts;
import io.gossip.spi.Lane;
import io.gossip.spi.SignHandler;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportConfiguration;
import io.gossip.testkit.transport.TransportPeer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The TCP side of the transport. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Isolated("binds ports again, and a process that another test starts holds all sockets of this JVM for a moment")
class ExitDetectionTest {
    private static final NodeAddress ANY = new NodeAddress("127.0.0.1", 0);

    @DriverFolder
    private Path folder;

    private final List<TransportPeer> opened = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private final SignHandler handler = new SignHandler() {
        @Override
        public void onAccepted(final NodeAddress address) {
            events.add("accepted " + address);
        }

        @Override
        public void onEnded(final NodeAddress address) {
            events.add("ended " + address);
        }

        @Override
        public void onRefused(final NodeAddress address) {
            events.add("refused " + address);
        }
    };

    @AfterEach
    void closeAll() {
        opened.forEach(TransportPeer::close);
    }

    private TransportPeer open(final NodeAddress bind) {
        return open(bind, Map.of("tcpPort", "bind"));
    }

    private TransportPeer open(final NodeAddress bind, final Map<String, String> options) {
        final Map<String, String> all = new HashMap<>(options);
        all.put("embeddedDirectory", folder.toString());
        opened.add(new TransportPeer(
                new AeronTransportProvider().open(new TransportConfiguration(bind, Optional.empty(), all))));
        return opened.get(opened.size() - 1);
    }

    private void awaitEvent(final String event, final TransportPeer... peers) {
        TransportPeer.until(
                () -> {
                    peers[0].transport().pollSigns(handler);
                    return events.contains(event);
                },
                peers);
    }

    @Test
    void shouldReportTheEndOfAWatchedPeerAndThenARefusal() {
        final TransportPeer a = open(ANY);
        final TransportPeer b = open(ANY);
        a.transport().watch(Set.of(b.address()));
        awaitEvent("accepted " + b.address(), a, b);

        b.close();
        awaitEvent("ended " + b.address(), a);
        a.transport().knock(b.address());
        awaitEvent("refused " + b.address(), a);
    }

    @Test
    void shouldWorkWhenItsTcpPortIsTaken() throws IOException {
        final TransportPeer a = open(ANY);
        try (ServerSocket other = new ServerSocket(FreePorts.next(), 1, InetAddress.getLoopbackAddress())) {
            final TransportPeer b = open(new NodeAddress(ANY.host(), other.getLocalPort()));
            assertEquals(1, ((AeronTransport) b.transport()).counters().value(AeronCounter.TCP_ERRORS));
            assertTrue(b.transport().currentProblems().get(0).remedy().contains("tcpPort"));
            assertEquals(Transport.SENT, a.send(Lane.RELIABLE, b, new byte[10]));
            TransportPeer.until(() -> !b.received().isEmpty(), b, a);
        }
    }

    @Test
    @Tag("long")
    void shouldCloseUnknownConnectionsBeforeThoseOfPeers() throws IOException {
        final TransportPeer a = open(ANY);
        final TransportPeer b = open(ANY);
        a.transport().watch(Set.of(b.address()));
        awaitEvent("accepted " + b.address(), a, b);
        final List<Socket> flood = new ArrayList<>();
        try {
            for (int i = 0; i < ProbeListener.MAX_CONNECTIONS + 10; i++) {
                flood.add(
                        new Socket(InetAddress.getLoopbackAddress(), b.address().port()));
                b.transport().await(TimeUnit.MILLISECONDS.toNanos(2));
            }
            assertEquals(-1, flood.get(0).getInputStream().read());
            a.transport().await(TimeUnit.MILLISECONDS.toNanos(10));
            a.transport().pollSigns(handler);
            assertEquals(List.of("accepted " + b.address()), events);
        } finally {
            for (final Socket socket : flood) {
                socket.close();
            }
        }
    }

    @Test
    void shouldLeaveItsPortNumberToTheApplicationsTcpServer() throws IOException {
        final NodeAddress address;
        try (ServerSocket before = new ServerSocket(FreePorts.next(), 1, InetAddress.getLoopbackAddress())) {
            address = new NodeAddress(ANY.host(), before.getLocalPort());
            try (TransportPeer node = open(address, Map.of())) {
                assertEquals(0, ((AeronTransport) node.transport()).counters().value(AeronCounter.TCP_ERRORS));
            }
        }
        open(address, Map.of());
        try (ServerSocket after = new ServerSocket(address.port(), 1, InetAddress.getLoopbackAddress())) {
            assertEquals(address.port(), after.getLocalPort());
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 0", "0, bind, 0", "bind, 0, 1"})
    void shouldLearnThePortOfAPeerFromItsPacketsAlsoAfterARestart(
            final String ownPort, final String peerPort, final String ipc) {
        final TransportPeer a = open(ANY, Map.of("tcpPort", ownPort));
        NodeAddress address = ANY;
        for (int start = 0; start < 2; start++) {
            final TransportPeer b = open(address, Map.of("tcpPort", peerPort, "ipc", ipc));
            address = b.address();
            a.transport().watch(Set.of(address));
            b.send(Lane.BEST_EFFORT, a, new byte[10]);
            awaitEvent("accepted " + address, a, b);
            events.clear();
            b.close();
            awaitEvent("ended " + address, a);
            a.transport().knock(address);
            awaitEvent("refused " + address, a);
            a.transport().watch(Set.of());
        }
    }

    @Test
    void shouldDeferAProbeUntilThePortIsKnown() {
        final TransportPeer a = open(ANY, Map.of());
        final TransportPeer b = open(ANY, Map.of());
        a.transport().knock(b.address());
        b.send(Lane.BEST_EFFORT, a, new byte[10]);
        awaitEvent("accepted " + b.address(), a, b);
        assertEquals(List.of("accepted " + b.address()), events);
    }

    @Test
    void shouldStopUsingARefusedPortUntilItIsAnnouncedAgain() {
        final ProbePorts ports = new ProbePorts();
        ports.update(ANY, ProbePorts.announcementOf(40_000));
        ports.onRefused(ANY, 0);
        assertEquals(40_000, ports.portOf(ANY, ProbePorts.REFUSED_TTL_NS - 1));
        assertEquals(ProbePorts.UNKNOWN, ports.portOf(ANY, ProbePorts.REFUSED_TTL_NS));
        ports.update(ANY, ProbePorts.announcementOf(40_000));
        assertEquals(40_000, ports.portOf(ANY, ProbePorts.REFUSED_TTL_NS));
    }

    @ParameterizedTest
    @CsvSource({"-1", "65536", "same"})
    void shouldRefuseAnInvalidTcpPort(final String port) {
        final String message = assertThrows(InvalidValueException.class, () -> open(ANY, Map.of("tcpPort", port)))
                .getMessage();
        assertTrue(message.contains("tcpPort='" + port + "'"), message);
    }
}

package io.gossip.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeAddress;
import io.gossip.spi.Lane;
import io.gossip.spi.SignHandler;
import io.gossip.spi.Transport;
import io.gossip.testkit.transport.TransportPeer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The TCP side of the transport. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ExitDetectionTest {
    private static final NodeAddress ANY = new NodeAddress("127.0.0.1", 0);

    @TempDir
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
        opened.add(new TransportPeer(AeronTransport.open(
                AeronTransportConfig.builder(bind).embeddedDirectory(folder).build())));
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
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            final TransportPeer b = open(new NodeAddress(ANY.host(), other.getLocalPort()));
            assertEquals(1, ((AeronTransport) b.transport()).counters().value(AeronCounter.TCP_ERRORS));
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
}

package io.gossip.transport.aeron;

import static io.gossip.testkit.transport.TransportPeer.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeAddress;
import io.gossip.spi.Lane;
import io.gossip.spi.Transport;
import io.gossip.testkit.transport.TransportPeer;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An embedded driver pauses for longer than the timeout of its images, as it does during a long garbage collection. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
class DriverPauseTest {
    private static final long PAUSE_MS = 2_500;

    /** Transports with the same folder share a driver. */
    private static TransportPeer open(final Path folder) {
        return new TransportPeer(AeronTransport.open(AeronTransportConfig.builder(new NodeAddress("127.0.0.1", 0))
                .embeddedDirectory(folder)
                .ipc(false)
                .build()));
    }

    private static void sendOnBothLanes(final TransportPeer from, final TransportPeer to) {
        for (final Lane lane : Lane.values()) {
            assertEquals(Transport.SENT, from.send(lane, to, bytes(1, 60)));
        }
    }

    private static void exchange(final TransportPeer... peers) {
        for (final TransportPeer from : peers) {
            from.received().clear();
            for (final TransportPeer to : peers) {
                sendOnBothLanes(from, to);
            }
        }
        TransportPeer.until(
                () -> Stream.of(peers).allMatch(peer -> peer.received().size() == 2 * peers.length), peers);
    }

    @Test
    void shouldDeliverWhatArrivedDuringThePause(@TempDir final Path first, @TempDir final Path second)
            throws InterruptedException {
        try (TransportPeer sender = open(first);
                TransportPeer paused = open(second)) {
            sendOnBothLanes(sender, paused);
            TransportPeer.until(() -> paused.received().size() == 2, sender, paused);

            sendOnBothLanes(sender, paused);
            for (int i = 0; i < 100; i++) {
                sender.poll();
                Thread.sleep(PAUSE_MS / 100);
            }

            TransportPeer.until(() -> paused.received().size() == 4, sender, paused);
        }
    }

    @Test
    void shouldKeepTheConnectionsOfNodesThatPauseTogether(@TempDir final Path folder) throws InterruptedException {
        try (TransportPeer a = open(folder);
                TransportPeer b = open(folder);
                TransportPeer c = open(folder)) {
            exchange(a, b, c);
            Thread.sleep(PAUSE_MS);
            exchange(a, b, c);

            assertEquals(0, a.transport().countersByLabel().get("images unavailable"));
        }
    }
}

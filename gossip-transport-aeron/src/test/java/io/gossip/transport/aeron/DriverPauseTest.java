package io.gossip.transport.aeron;

import static io.gossip.testkit.transport.TransportPeer.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeAddress;
import io.gossip.spi.Lane;
import io.gossip.spi.Transport;
import io.gossip.testkit.transport.TransportPeer;
import java.nio.file.Path;
import java.util.Objects;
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
    private static final long POLL_INTERVAL_MS = 20;

    /** Transports with the same folder share a driver. */
    private static TransportPeer open(final Path folder) {
        return open(folder, new NodeAddress("127.0.0.1", 0));
    }

    private static TransportPeer open(final Path folder, final NodeAddress address) {
        return new TransportPeer(AeronTransport.open(AeronTransportConfig.builder(address)
                .embeddedDirectory(folder)
                .ipc(false)
                .build()));
    }

    private static void sendOnBothLanes(final TransportPeer from, final TransportPeer to) {
        for (final Lane lane : Lane.values()) {
            assertEquals(Transport.SENT, from.send(lane, to, bytes(1, 60)));
        }
    }

    private static void pollFor(final TransportPeer peer, final long ms) throws InterruptedException {
        for (long elapsedMs = 0; elapsedMs < ms; elapsedMs += POLL_INTERVAL_MS) {
            peer.poll();
            Thread.sleep(POLL_INTERVAL_MS);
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
            pollFor(sender, PAUSE_MS);

            TransportPeer.until(() -> paused.received().size() == 4, sender, paused);
        }
    }

    @Test
    void shouldAcceptAPeerThatConnectedDuringThePause(@TempDir final Path first, @TempDir final Path second)
            throws InterruptedException {
        try (TransportPeer sender = open(first);
                TransportPeer paused = open(second)) {
            sendOnBothLanes(sender, paused);
            pollFor(sender, PAUSE_MS);

            // The sender is not polled, so it cannot repeat its setup frames.
            TransportPeer.until(
                    () -> Objects.equals(
                            2L, paused.transport().countersByLabel().get("images available")),
                    paused);
        }
    }

    @Test
    void shouldQueueMessagesForAPeerThatCrashedBeforeThePause(@TempDir final Path first, @TempDir final Path second)
            throws InterruptedException {
        try (TransportPeer sender = open(first)) {
            final NodeAddress address;
            try (TransportPeer crashing = open(second)) {
                address = crashing.address();
                sendOnBothLanes(sender, crashing);
                TransportPeer.until(() -> crashing.received().size() == 2, sender, crashing);
                ((AeronTransport) crashing.transport()).breakDriver();
            }
            pollFor(sender, 200);
            Thread.sleep(PAUSE_MS);
            pollFor(sender, 400);
            assertEquals(Transport.SENT, sender.send(Lane.RELIABLE, address, bytes(2, 60)));

            try (TransportPeer restarted = open(second, address)) {
                TransportPeer.until(() -> restarted.received().size() == 1, sender, restarted);
            }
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

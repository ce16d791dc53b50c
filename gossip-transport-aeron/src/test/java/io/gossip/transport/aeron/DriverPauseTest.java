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

/** An embedded driver pauses for longer than the timeout of its images, as it does during a long garbage collection. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
class DriverPauseTest {
    @DriverFolder
    private Path observerFolder;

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

    private static long count(final TransportPeer peer, final String label) {
        return Objects.requireNonNull(peer.transport().countersByLabel().get(label), label);
    }

    /** Stops polling a peer and runs the action. The pause lasts until an observer with a driver of its own has timed out that peer. */
    private void pause(final TransportPeer paused, final Runnable action, final TransportPeer... running) {
        try (TransportPeer observer = open(observerFolder)) {
            sendOnBothLanes(paused, observer);
            final TransportPeer[] others = with(observer, running);
            TransportPeer.until(() -> observer.received().size() == 2, with(paused, others));
            action.run();
            TransportPeer.until(() -> count(observer, "images unavailable") > 0, others);
        }
    }

    private static TransportPeer[] with(final TransportPeer first, final TransportPeer... rest) {
        return Stream.concat(Stream.of(first), Stream.of(rest)).toArray(TransportPeer[]::new);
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
    void shouldDeliverWhatArrivedDuringThePause(@DriverFolder final Path first, @DriverFolder final Path second) {
        try (TransportPeer sender = open(first);
                TransportPeer paused = open(second)) {
            sendOnBothLanes(sender, paused);
            TransportPeer.until(() -> paused.received().size() == 2, sender, paused);

            pause(paused, () -> sendOnBothLanes(sender, paused), sender);

            TransportPeer.until(() -> paused.received().size() == 4, sender, paused);
        }
    }

    @Test
    void shouldAcceptAPeerThatConnectedDuringThePause(@DriverFolder final Path first, @DriverFolder final Path second) {
        try (TransportPeer sender = open(first);
                TransportPeer paused = open(second)) {
            pause(paused, () -> sendOnBothLanes(sender, paused), sender);

            // The sender is not polled, so it cannot repeat its setup frames.
            TransportPeer.until(() -> count(paused, "images available") == 2, paused);
        }
    }

    @Test
    void shouldQueueMessagesForAPeerThatCrashedBeforeThePause(
            @DriverFolder final Path first, @DriverFolder final Path second) {
        try (TransportPeer sender = open(first)) {
            final NodeAddress address;
            try (TransportPeer crashing = open(second)) {
                address = crashing.address();
                sendOnBothLanes(sender, crashing);
                TransportPeer.until(() -> crashing.received().size() == 2, sender, crashing);
                ((AeronTransport) crashing.transport()).breakDriver();
            }
            pause(sender, () -> {});
            sender.poll();
            assertEquals(Transport.SENT, sender.send(Lane.RELIABLE, address, bytes(2, 60)));

            try (TransportPeer restarted = open(second, address)) {
                TransportPeer.until(() -> restarted.received().size() == 1, sender, restarted);
            }
        }
    }

    @Test
    void shouldKeepTheConnectionsOfNodesThatPauseTogether(@DriverFolder final Path folder) {
        try (TransportPeer a = open(folder);
                TransportPeer b = open(folder);
                TransportPeer c = open(folder)) {
            exchange(a, b, c);
            pause(a, () -> {});
            exchange(a, b, c);

            assertEquals(0, count(a, "images unavailable"));
        }
    }
}

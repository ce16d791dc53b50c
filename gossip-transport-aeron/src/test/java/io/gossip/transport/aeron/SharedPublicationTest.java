package io.gossip.transport.aeron;

import static io.gossip.testkit.transport.TransportPeer.bytes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import io.gossip.jqwik.DriverFolder;
import io.gossip.spi.Lane;
import io.gossip.spi.Transport;
import io.gossip.testkit.transport.TransportPeer;
import io.gossip.testkit.transport.TransportPeer.Received;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The nodes of one process share their IPC publications to each other. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SharedPublicationTest {
    @DriverFolder
    private Path folder;

    private final List<TransportPeer> peers = new ArrayList<>();

    @AfterEach
    void closeAll() {
        peers.forEach(TransportPeer::close);
    }

    private AeronTransportConfig.Builder config() {
        return AeronTransportConfig.builder(new NodeAddress("127.0.0.1", 0)).embeddedDirectory(folder);
    }

    private TransportPeer open(final AeronTransportConfig.Builder config) {
        peers.add(new TransportPeer(AeronTransport.open(config.build())));
        return peers.get(peers.size() - 1);
    }

    private void awaitReceived(final TransportPeer receiver, final int count) {
        TransportPeer.until(() -> receiver.received().size() == count, peers.toArray(TransportPeer[]::new));
    }

    private List<Path> files() {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile).toList();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<Path> publications() {
        return files().stream()
                .filter(file -> file.getParent().endsWith("publications"))
                .toList();
    }

    /** A publication to a node that has not been announced yet would start on the network. */
    private void letAllFindEachOther() {
        for (int round = 0; round < 3; round++) {
            peers.forEach(peer -> peer.transport().await(20_000_000));
        }
    }

    @Test
    @Tag("long")
    void shouldNeedTwoPublicationsForEachNodeOfAFullMesh() {
        for (int i = 0; i < 16; i++) {
            open(config());
        }
        letAllFindEachOther();
        for (final TransportPeer receiver : peers) {
            for (final TransportPeer sender : peers) {
                for (final Lane lane : Lane.values()) {
                    assertEquals(Transport.SENT, sender.send(lane, receiver, bytes(1, 1_000)));
                }
            }
            awaitReceived(receiver, 32);
        }
        TransportPeer.until(() -> publications().size() == 32, peers.toArray(TransportPeer[]::new));
        final long length =
                files().stream().mapToLong(file -> file.toFile().length()).sum();
        assertTrue(length < 24 << 20, "length=" + length);
    }

    @Test
    void shouldKeepTheMessagesOfConcurrentSendersWholeAndInOrder() {
        final int messages = 20;
        final TransportPeer receiver = open(config());
        final List<TransportPeer> senders = List.of(
                open(config()),
                open(config()),
                open(config().maxPacketLength(7_168)),
                open(config().termLength(131_072)));
        letAllFindEachOther();
        final AtomicBoolean isDone = new AtomicBoolean();
        final List<CompletableFuture<Void>> threads = new ArrayList<>();
        for (final TransportPeer sender : senders) {
            threads.add(CompletableFuture.runAsync(
                    () -> {
                        for (int i = 0; i < messages; i++) {
                            assertEquals(Transport.SENT, sender.send(Lane.RELIABLE, receiver, message(sender, i)));
                        }
                        TransportPeer.until(isDone::get, sender);
                    },
                    task -> new Thread(task).start()));
        }
        try {
            TransportPeer.until(() -> receiver.received().size() == senders.size() * messages, receiver);
        } finally {
            isDone.set(true);
            threads.forEach(CompletableFuture::join);
        }
        for (final TransportPeer sender : senders) {
            final List<Received> received = receiver.received().stream()
                    .filter(message -> message.source().equals(sender.address()))
                    .toList();
            for (int i = 0; i < messages; i++) {
                assertArrayEquals(message(sender, i), received.get(i).bytes());
            }
        }
    }

    private static byte[] message(final TransportPeer sender, final int index) {
        return bytes(sender.address().port() + index, 1 + index * 5_000);
    }

    @Test
    void shouldDeliverThePacketOfOneSenderWhenAnotherHasFilledThePublication() {
        final TransportPeer receiver = open(config());
        final TransportPeer flooder = open(config());
        final TransportPeer other = open(config());
        letAllFindEachOther();
        flooder.send(Lane.BEST_EFFORT, receiver, bytes(1, 10));
        other.send(Lane.BEST_EFFORT, receiver, bytes(1, 10));
        awaitReceived(receiver, 2);

        int sent = 2;
        while (flooder.send(Lane.BEST_EFFORT, receiver, bytes(1, 1_000)) == Transport.SENT) {
            sent++;
        }
        assertEquals(Transport.SENT, other.send(Lane.BEST_EFFORT, receiver, bytes(1, 10)));
        awaitReceived(receiver, sent + 1);
    }

    /** The second sender keeps the shared publication alive, so that opening it again would not help. */
    @ParameterizedTest
    @EnumSource
    @Tag("long")
    void shouldReachAReceiverThatCouldNotMapTheSharedPublication(final Lane lane) throws IOException {
        final TransportPeer receiver = open(config());
        final TransportPeer sender = open(config().stallTimeout(Duration.ofMillis(500)));
        final TransportPeer holder = open(config().stallTimeout(Duration.ofHours(1)));
        letAllFindEachOther();
        holder.send(lane, receiver, bytes(1, 100));
        sender.send(lane, receiver, bytes(1, 100));
        for (int round = 0; round < 5; round++) {
            holder.transport().await(10_000_000);
            sender.transport().await(10_000_000);
        }
        assertEquals(1, publications().size());
        Files.delete(publications().get(0));

        TransportPeer.until(
                () -> {
                    sender.send(lane, receiver, bytes(1, 100));
                    return !receiver.received().isEmpty();
                },
                sender,
                receiver,
                holder);
        assertTrue(receiver.transport().countersByLabel().get("errors of Aeron") > 0);
    }
}

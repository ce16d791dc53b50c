package io.gossip.transport.aeron;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.CongestionControl;
import io.aeron.driver.DefaultCongestionControlSupplier;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpChannel;
import io.gossip.NodeAddress;
import io.gossip.jqwik.DriverFolder;
import io.gossip.spi.Lane;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportConfiguration;
import io.gossip.testkit.transport.TransportPeer;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.status.CountersManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Batching, tunnels, unresponsive destinations and unusual source addresses. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Isolated("a test that retries a bind invokes every driver of this JVM, which sends the frames of a batch early")
@Tag("long")
@Tag("platform")
class NetworkPathTest {
    /** The UDP payload of an IPv6 packet of 1,280 bytes. */
    private static final int TUNNEL_LENGTH = 1_232;

    private static final byte[] SMALL = new byte[64];

    @DriverFolder
    private Path folder;

    private final List<AutoCloseable> opened = new ArrayList<>();
    private final Map<String, String> options = new HashMap<>(Map.of("ipc", "0"));
    private TransportPeer a;
    private TransportPeer b;
    private Tunnel tunnel;

    @AfterEach
    void closeAll() throws Exception {
        for (final AutoCloseable resource : opened) {
            resource.close();
        }
    }

    private <T extends AutoCloseable> T keep(final T resource) {
        opened.add(resource);
        return resource;
    }

    private TransportPeer open(final String host) {
        options.put("embeddedDirectory", folder.toString());
        return keep(new TransportPeer(new AeronTransportProvider()
                .open(new TransportConfiguration(new NodeAddress(host, 0), Optional.empty(), options))));
    }

    private void connectThroughTunnel(final Lane lane, final int maxLength) throws IOException {
        a = open("127.0.0.1");
        b = open("127.0.0.1");
        tunnel = keep(new Tunnel(b.address(), maxLength));
        a.send(lane, tunnel.entrance(), SMALL);
        relayUntil(() -> b.received().size() == 1);
    }

    private void relayUntil(final BooleanSupplier condition) {
        TransportPeer.until(
                () -> {
                    tunnel.relay();
                    return condition.getAsBoolean();
                },
                a,
                b);
    }

    private static long count(final TransportPeer peer, final AeronCounter counter) {
        return ((AeronTransport) peer.transport()).counters().value(counter);
    }

    @ParameterizedTest
    @CsvSource({
        "65536, '', 32768",
        "262144, '', 131072",
        "524288, '', 262144",
        "2097152, '', 1048576",
        "2097152, so-rcvbuf=512k, 524288",
        "2097152, so-rcvbuf=8m, 1048576",
        "2097152, rcv-wnd=64k, 65536"
    })
    void shouldOfferHalfATermAsItsWindowUnlessTheUserLimitsIt(
            final String termLength, final String parameters, final int window) throws IOException {
        options.put("termLength", termLength);
        options.put("channelParameters", parameters);
        connectThroughTunnel(Lane.RELIABLE, TUNNEL_LENGTH);
        assertEquals(window, tunnel.receiverWindow());
    }

    @Test
    void shouldBatchABurstIntoDatagramsThatPassATunnel() throws IOException {
        connectThroughTunnel(Lane.BEST_EFFORT, TUNNEL_LENGTH);
        for (int i = 0; i < 100; i++) {
            assertEquals(Transport.SENT, a.send(Lane.BEST_EFFORT, tunnel.entrance(), SMALL));
        }
        relayUntil(() -> b.received().size() == 101);
        assertTrue(tunnel.dataDatagrams() <= 15, "datagrams=" + tunnel.dataDatagrams());
    }

    @ParameterizedTest
    @ValueSource(strings = {"INVOKER", "SHARED"})
    void shouldDeliverOvertakenPacketsOnceWithoutDelayingLaterOnes(final String threadingMode) throws IOException {
        options.put("threadingMode", threadingMode);
        connectThroughTunnel(Lane.BEST_EFFORT, 1_500);
        for (int i = 0; i < 9; i++) {
            assertEquals(
                    Transport.SENT, a.send(Lane.BEST_EFFORT, tunnel.entrance(), TransportPeer.bytes(500 + i, 500 + i)));
        }
        TransportPeer.until(() -> tunnel.tryHold(9 * 540), a, b);
        a.send(Lane.BEST_EFFORT, tunnel.entrance(), SMALL);
        relayUntil(() -> b.received().size() == 2);
        b.received().clear();

        tunnel.release();

        relayUntil(() -> b.received().size() >= 9);
        assertEquals(
                IntStream.range(500, 509).boxed().toList(),
                b.received().stream()
                        .map(packet -> packet.bytes().length)
                        .sorted()
                        .toList());
        b.received().forEach(packet -> {
            assertArrayEquals(TransportPeer.bytes(packet.bytes().length, packet.bytes().length), packet.bytes());
            assertEquals(a.address(), packet.source());
        });
    }

    @Test
    void shouldSendTheFirstPacketAtOnceAndTheRestOnFlush() throws IOException {
        connectThroughTunnel(Lane.BEST_EFFORT, TUNNEL_LENGTH);
        for (int i = 0; i < 3; i++) {
            a.send(Lane.BEST_EFFORT, tunnel.entrance(), SMALL);
        }
        awaitDatagramsWithoutPolling(2);
        a.transport().flush();
        awaitDatagramsWithoutPolling(3);
    }

    private void awaitDatagramsWithoutPolling(final int count) {
        await().pollInSameThread().atMost(Duration.ofSeconds(30)).until(() -> {
            tunnel.relay();
            return tunnel.dataDatagrams() == count;
        });
    }

    @Test
    void shouldCarryALongMessageThroughATunnel() throws IOException {
        connectThroughTunnel(Lane.RELIABLE, TUNNEL_LENGTH);
        final byte[] message = TransportPeer.bytes(1, 500_000);
        a.send(Lane.RELIABLE, tunnel.entrance(), message);
        relayUntil(() -> b.received().size() == 2);
        assertArrayEquals(message, b.received().get(1).bytes());
        assertEquals(0, tunnel.dropped());
    }

    @Test
    void shouldBackOffAndThenEndRetransmissionWhenNoFullFramePasses() throws IOException {
        options.put("stallTimeoutMs", "2000");
        connectThroughTunnel(Lane.RELIABLE, 600);
        a.send(Lane.RELIABLE, tunnel.entrance(), new byte[500_000]);
        relayUntil(() -> count(b, AeronCounter.IMAGES_UNAVAILABLE) > 0);
        // A window has 27 frames, and Aeron by itself resends it a hundred times a second.
        assertTrue(tunnel.dropped() < 50 * 27, "dropped=" + tunnel.dropped());
    }

    private List<NodeAddress> silentAddresses(final int count) throws IOException {
        final List<NodeAddress> addresses = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            addresses.add(new NodeAddress(
                    "127.0.0.1",
                    keep(new DatagramSocket(0, InetAddress.getLoopbackAddress()))
                            .getLocalPort()));
        }
        return addresses;
    }

    @Test
    void shouldReachALivePeerWhileSilentDestinationsExceedThePublicationLimit() throws IOException {
        options.put("maxPublications", "8");
        a = open("127.0.0.1");
        b = open("127.0.0.1");
        final List<NodeAddress> silent = silentAddresses(100);
        for (int round = 0; round < 5; round++) {
            assertEquals(Transport.SENT, a.send(Lane.BEST_EFFORT, b, SMALL));
            TransportPeer.until(() -> !b.received().isEmpty(), a, b);
            b.received().clear();
            silent.forEach(address -> a.send(Lane.BEST_EFFORT, address, SMALL));
        }
        assertEquals(1, count(b, AeronCounter.IMAGES_AVAILABLE));

        final TransportPeer joiner = open("127.0.0.1");
        joiner.send(Lane.BEST_EFFORT, a, SMALL);
        TransportPeer.until(() -> !a.received().isEmpty(), a, joiner);
        assertEquals(Transport.SENT, a.send(Lane.BEST_EFFORT, joiner, SMALL));
    }

    @Test
    void shouldReachALiveSeedAtTheEndOfAListOfSilentOnes() throws IOException {
        options.put("maxPublications", "4");
        a = open("127.0.0.1");
        b = open("127.0.0.1");
        final List<NodeAddress> seeds = silentAddresses(9);
        seeds.add(b.address());
        TransportPeer.until(
                () -> {
                    seeds.forEach(seed -> a.send(Lane.BEST_EFFORT, seed, SMALL));
                    return !b.received().isEmpty();
                },
                a,
                b);
        assertTrue(count(a, AeronCounter.PUBLICATIONS_OPENED) - count(a, AeronCounter.PUBLICATIONS_CLOSED) <= 4);
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "other systems may have only one loopback address")
    void shouldSendFromAnAddressThatNoInterfaceLists() {
        a = open("127.0.1.1");
        b = open("127.0.1.1");
        a.send(Lane.BEST_EFFORT, b, SMALL);
        TransportPeer.until(() -> !b.received().isEmpty(), a, b);
        assertEquals(a.address(), b.received().get(0).source());
    }

    @Test
    void shouldUseTheCongestionControlThatTheSystemPropertyNames() throws IOException {
        System.setProperty("aeron.CongestionControl.supplier", CountingSupplier.class.getName());
        try {
            connectThroughTunnel(Lane.BEST_EFFORT, TUNNEL_LENGTH);
        } finally {
            System.clearProperty("aeron.CongestionControl.supplier");
        }
        assertTrue(CountingSupplier.IMAGES.get() > 0);
    }

    /** Aeron creates it by name. */
    public static final class CountingSupplier extends DefaultCongestionControlSupplier {
        static final AtomicInteger IMAGES = new AtomicInteger();

        @Override
        public CongestionControl newInstance(
                final long id,
                final UdpChannel channel,
                final int stream,
                final int session,
                final int termLength,
                final int mtu,
                final InetSocketAddress control,
                final InetSocketAddress source,
                final NanoClock clock,
                final MediaDriver.Context context,
                final CountersManager counters) {
            IMAGES.incrementAndGet();
            return super.newInstance(
                    id, channel, stream, session, termLength, mtu, control, source, clock, context, counters);
        }
    }

    @Test
    void shouldDeclareAnEnvelopeThatLetsAShortenedPacketPassATunnel() throws IOException {
        connectThroughTunnel(Lane.BEST_EFFORT, TUNNEL_LENGTH);
        a.send(
                Lane.BEST_EFFORT,
                tunnel.entrance(),
                new byte[TUNNEL_LENGTH - a.transport().envelopeLength()]);
        relayUntil(() -> b.received().size() + tunnel.dropped() == 2);
        assertEquals(0, tunnel.dropped());
    }
}

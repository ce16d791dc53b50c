package io.gossip.transport.aeron;

import static io.gossip.testkit.transport.TransportPeer.bytes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aeron.protocol.DataHeaderFlyweight;
import io.gossip.NodeAddress;
import io.gossip.jqwik.DriverFolder;
import io.gossip.spi.Lane;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportConfiguration;
import io.gossip.testkit.transport.TransportPeer;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Wide publications between transports that are 50 ms apart. Every message is checked for its content and its order. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
class LongLinkTest {
    private static final int PACKET_STREAM_ID = 7_946;
    private static final int MESSAGE_STREAM_ID = 7_947;
    private static final int LARGE = 200_000;

    @DriverFolder
    private Path folder;

    private final ArrayDeque<AutoCloseable> opened = new ArrayDeque<>();
    private final Map<TransportPeer, DelayingRelay> relays = new HashMap<>();
    private final Map<List<NodeAddress>, Queue<byte[]>> expected = new HashMap<>();
    private final Map<String, String> options = new HashMap<>(Map.of("ipc", "0"));
    private AeronTransportProvider provider = new AeronTransportProvider();
    private boolean isEmbedded = true;
    private long roundTripNs = 2 * DelayingRelay.DELAY_NS;
    private int sent;
    private int delivered;
    private int packets;

    @AfterEach
    void closeAll() throws Exception {
        for (final AutoCloseable resource : opened) {
            resource.close();
        }
    }

    private <T extends AutoCloseable> T keep(final T resource) {
        opened.push(resource);
        return resource;
    }

    private TransportPeer open() {
        if (isEmbedded) {
            options.put("embeddedDirectory", folder.toString());
        }
        final DelayingRelay relay = keep(new DelayingRelay());
        final TransportPeer peer = keep(new TransportPeer(provider.open(
                new TransportConfiguration(new NodeAddress("127.0.0.1", 0), Optional.of(relay.entrance()), options))));
        relay.leadTo(peer.transport().boundAddress().port());
        relays.put(peer, relay);
        return peer;
    }

    private void send(final TransportPeer from, final TransportPeer to, final int length) {
        final byte[] message = bytes(sent++, length);
        expected.computeIfAbsent(List.of(from.address(), to.address()), pair -> new ArrayDeque<>())
                .add(message);
        assertEquals(Transport.SENT, from.send(Lane.RELIABLE, to, message));
    }

    private void sendBulk(final TransportPeer from, final TransportPeer to) {
        // A node has a publication for its acknowledgements.
        to.send(Lane.BEST_EFFORT, from, new byte[1]);
        send(from, to, LARGE);
        from.transport().onBulkSent(to.address(), LARGE, roundTripNs);
        send(from, to, 10);
    }

    private void until(final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + 2 * TransportPeer.PATIENCE_NS;
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() < deadlineNs, relays.keySet()::toString);
            relays.values().forEach(DelayingRelay::relay);
            relays.keySet().forEach(this::receive);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
        }
    }

    private void receive(final TransportPeer peer) {
        peer.poll();
        for (final TransportPeer.Received received : peer.received()) {
            if (received.lane() == Lane.RELIABLE) {
                assertArrayEquals(
                        expected.get(List.of(received.source(), peer.address())).poll(), received.bytes());
                delivered++;
            } else {
                packets++;
            }
        }
        peer.received().clear();
    }

    /** Sends again whenever everything has arrived, until the condition holds, and then waits for the rest. */
    private void repeat(final Runnable sending, final BooleanSupplier condition) {
        until(() -> {
            if (delivered == sent) {
                sending.run();
            }
            return condition.getAsBoolean();
        });
        until(() -> delivered == sent);
    }

    private static long count(final TransportPeer peer, final AeronCounter counter) {
        return ((AeronTransport) peer.transport()).counters().value(counter);
    }

    private static long widened(final TransportPeer peer) {
        return count(peer, AeronCounter.PUBLICATIONS_WIDENED);
    }

    /** Counts the log buffers with long terms in the drivers' folders "publications" or "images". */
    private long wideLogs(final String kind) {
        return Stream.of(folder.toFile().listFiles())
                .flatMap(driver -> Stream.ofNullable(new File(driver, kind).listFiles()))
                .flatMap(Stream::of)
                .filter(log -> log.length() >= WideBudget.LOG_LENGTH)
                .count();
    }

    @Test
    void shouldKeepTheOrderUnderLossAndReturnTheMemory() {
        final TransportPeer a = open();
        final TransportPeer b = open();
        final int[] frames = {0};
        relays.get(b).drop(frame -> ++frames[0] % 37 == 0);

        repeat(() -> sendBulk(a, b), () -> widened(a) == 1);
        assertEquals(2, wideLogs("publications") + wideLogs("images"));
        repeat(() -> send(a, b, 5_000), () -> wideLogs("publications") + wideLogs("images") == 0);
        repeat(() -> sendBulk(a, b), () -> widened(a) == 2);

        assertEquals(0, count(b, AeronCounter.STRANGERS_REFUSED) + count(b, AeronCounter.MESSAGES_TORN));
    }

    @Test
    void shouldNotFloodTheLinkWhenAWidePublicationHasALongGap() {
        final TransportPeer a = open();
        final TransportPeer b = open();
        repeat(() -> sendBulk(a, b), () -> widened(a) == 1 && delivered >= 6);
        final Map<List<Integer>, Integer> copies = new HashMap<>();
        relays.get(b)
                .drop(frame -> frame.headerType() == DataHeaderFlyweight.HDR_TYPE_DATA
                        && frame.frameLength() > 0
                        && frame.streamId() == MESSAGE_STREAM_ID
                        && copies.merge(List.of(frame.sessionId(), frame.termId(), frame.termOffset()), 1, Integer::sum)
                                == 1);

        sendBulk(a, b);
        until(() -> delivered == sent);

        // The first copy of each frame is lost, so two are needed.
        final int total = copies.values().stream().mapToInt(Integer::intValue).sum();
        assertTrue(total < 3 * copies.size(), total + " copies of " + copies.size() + " frames");
    }

    @Test
    void shouldHoldBackMessagesButNoPacketsWhileThePreviousPublicationHasAGap() {
        final TransportPeer a = open();
        final TransportPeer b = open();
        final int[] firstSession = {0};
        relays.get(b).drop(frame -> {
            final boolean isData = frame.headerType() == DataHeaderFlyweight.HDR_TYPE_DATA
                    && frame.frameLength() > 0
                    && frame.streamId() == MESSAGE_STREAM_ID;
            firstSession[0] = isData && firstSession[0] == 0 ? frame.sessionId() : firstSession[0];
            return isData && frame.sessionId() == firstSession[0];
        });
        b.send(Lane.BEST_EFFORT, a, new byte[1]);
        send(a, b, 100);
        until(() -> {
            a.transport().onBulkSent(b.address(), LARGE, roundTripNs);
            return widened(a) == 1;
        });

        for (int i = 0; i < 5; i++) {
            final int before = packets;
            send(a, b, 100);
            a.send(Lane.BEST_EFFORT, b, new byte[1]);
            until(() -> packets > before);
        }
        assertEquals(0, delivered);

        relays.get(b).drop(frame -> false);
        until(() -> delivered == sent);
    }

    @Test
    void shouldLoseNothingWhenTheReceiverStopsRenewingTheLease() {
        options.put("stallTimeoutMs", "6000");
        final TransportPeer a = open();
        final TransportPeer b = open();
        repeat(() -> sendBulk(a, b), () -> widened(a) == 1);

        relays.get(a).drop(frame -> frame.streamId() == PACKET_STREAM_ID);
        sendBulk(a, b);
        sendBulk(a, b);

        repeat(() -> send(a, b, 10), () -> wideLogs("publications") == 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"local peer", "fixed sender", "fixed receiver"})
    void shouldNotWidenForALocalPeerOrWithAnExplicitTermLength(final String reason) {
        final TransportPeer plain = open();
        if (reason.equals("local peer")) {
            roundTripNs = TimeUnit.MILLISECONDS.toNanos(10);
        } else {
            options.put("termLength", "65536");
        }
        final TransportPeer other = open();
        final TransportPeer from = reason.equals("fixed sender") ? other : plain;
        final TransportPeer to = reason.equals("fixed sender") ? plain : other;

        repeat(() -> sendBulk(from, to), () -> delivered >= 2);

        assertEquals(0, wideLogs("publications") + wideLogs("images"));
        assertEquals(0, count(to, AeronCounter.STRANGERS_REFUSED));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldBoundTheMemoryOfANodeAndStillServeEveryPeer(final boolean isReceiver) {
        final TransportPeer hub = open();
        final List<TransportPeer> others =
                Stream.generate(this::open).limit(WideBudget.MAX_COUNT + 2).toList();

        repeat(
                () -> others.forEach(other -> sendBulk(isReceiver ? other : hub, isReceiver ? hub : other)),
                () -> wideLogs("images") >= WideBudget.MAX_COUNT && delivered >= 2 * others.size());

        assertEquals(WideBudget.MAX_COUNT, wideLogs(isReceiver ? "images" : "publications"));
        assertTrue(count(hub, AeronCounter.WIDENINGS_REFUSED) > 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldWidenWithAnExternalDriverAndWithTheClientOfTheApplication(final boolean isBorrowed) {
        final ApplicationAeron application = keep(new ApplicationAeron(folder.resolve("driver")));
        isEmbedded = false;
        if (isBorrowed) {
            provider = AeronTransportProvider.using(application.client());
        } else {
            options.put("aeronDirectory", folder.resolve("driver").toString());
        }
        final TransportPeer a = open();
        final TransportPeer b = open();

        repeat(() -> sendBulk(a, b), () -> widened(a) == 1 && delivered >= 4);
        a.close();

        until(() -> wideLogs("publications") == 0);
        assertEquals(List.of(), application.errors());
    }

    @Test
    void shouldWidenBetweenEncryptedNodesOnTheOldestAeron() throws Exception {
        final String output = runNodes(OlderAeron.V1_44.java());

        assertTrue(output.contains("replicated=true widened=true"), output);
    }

    @ParameterizedTest
    @CsvSource({"128, true", "64, false", "24, false"})
    @EnabledOnOs(OS.LINUX)
    void shouldReplicateInLittleSharedMemory(final int mebibytes, final boolean isWidened) throws Exception {
        final List<String> command = new ArrayList<>(List.of(
                "unshare",
                "-rm",
                "sh",
                "-c",
                "mount -t tmpfs -o size=" + mebibytes + "m tmpfs \"$0\" && exec \"$@\"",
                folder.toString()));
        assumeTrue(new ProcessBuilder(command).start().waitFor() == 0, "needs mount namespaces");
        command.addAll(OlderAeron.V1_50.javaWith());

        final String output = runNodes(command);

        assertTrue(output.contains("replicated=true widened=" + isWidened + " errors=0"), output);
    }

    private String runNodes(final List<String> java) throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(java);
        command.addAll(List.of(RemoteNodesMain.class.getName(), folder.toString()));
        final Path output = folder.resolve("output");
        final Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertTrue(process.waitFor(2, TimeUnit.MINUTES), "the program has not ended");
        } finally {
            process.destroyForcibly();
        }
        return Files.readString(output);
    }
}

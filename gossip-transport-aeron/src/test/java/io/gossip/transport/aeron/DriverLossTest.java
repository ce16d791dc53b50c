package io.gossip.transport.aeron;

import static io.gossip.testkit.transport.TransportPeer.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import io.gossip.jqwik.DriverFolder;
import io.gossip.spi.Lane;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportConfiguration;
import io.gossip.spi.TransportException;
import io.gossip.testkit.transport.TransportPeer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The driver dies under the transports, and is there again later. All wait at the same time. */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
class DriverLossTest {
    private static final NodeAddress ANY = new NodeAddress("127.0.0.1", 0);

    /** On a busy machine a driver that lives may be silent for some seconds. */
    private static final Duration SILENCE = Duration.ofSeconds(10);

    @DriverFolder
    private Path folder;

    private final List<TransportPeer> opened = new ArrayList<>();

    @AfterEach
    void closeAll() {
        opened.forEach(TransportPeer::close);
    }

    private AeronTransport open(final AeronTransportConfig.Builder builder) {
        final AeronTransport transport =
                AeronTransport.open(builder.driverTimeout(SILENCE).build());
        opened.add(new TransportPeer(transport));
        return transport;
    }

    private TransportPeer embedded() {
        open(AeronTransportConfig.builder(ANY).embeddedDirectory(folder));
        return opened.get(opened.size() - 1);
    }

    private TransportPeer threaded() {
        final Map<String, String> options = Map.of(
                "embeddedDirectory", folder.toString(),
                "threadingMode", "SHARED",
                "driverTimeoutMs", Long.toString(SILENCE.toMillis()));
        opened.add(new TransportPeer(
                new AeronTransportProvider().open(new TransportConfiguration(ANY, Optional.empty(), options))));
        return opened.get(opened.size() - 1);
    }

    private TransportPeer external() {
        open(AeronTransportConfig.builder(ANY).aeronDirectory(folder.resolve("driver")));
        return opened.get(opened.size() - 1);
    }

    private static long count(final TransportPeer peer, final AeronCounter counter) {
        return ((AeronTransport) peer.transport()).counters().value(counter);
    }

    /** Sends again and again, as the protocol would, until one of them arrives. */
    private static void untilDelivered(final Lane lane, final TransportPeer a, final TransportPeer b) {
        b.received().clear();
        TransportPeer.until(
                () -> {
                    a.send(lane, b, bytes(1, 100));
                    return b.received().stream().anyMatch(received -> received.lane() == lane);
                },
                a,
                b);
    }

    @Test
    void shouldGetAnotherEmbeddedDriverWhenItsOwnIsLost() {
        final TransportPeer a = embedded();
        final TransportPeer b = embedded();
        final NodeAddress addressOfB = b.address();
        untilDelivered(Lane.RELIABLE, a, b);
        ((AeronTransport) a.transport()).breakDriver();
        TransportPeer.until(
                () -> count(a, AeronCounter.DRIVERS_LOST) == 1 && count(b, AeronCounter.DRIVERS_LOST) == 1, a, b);
        for (final Lane lane : Lane.values()) {
            untilDelivered(lane, a, b);
            untilDelivered(lane, b, a);
        }
        assertEquals(addressOfB, b.address());
        assertEquals(2, count(a, AeronCounter.DRIVERS_CONNECTED));
    }

    @Test
    void shouldStartAnotherEmbeddedDriverForANewNodeWhenTheOthersHaveNotNoticedYetThatTheirsHasEnded() {
        final TransportPeer a = embedded();
        ((AeronTransport) a.transport()).breakDriver();
        final TransportPeer late = embedded();
        untilDelivered(Lane.RELIABLE, late, a);
        assertEquals(1, count(late, AeronCounter.DRIVERS_CONNECTED));
    }

    @Test
    void shouldGoOnWhenAnExternalDriverWasKilledUnderLoadAndIsBack() {
        try (DriverProcess driver = new DriverProcess(folder.resolve("driver"))) {
            driver.start();
            final TransportPeer a = external();
            final TransportPeer b = external();
            untilDelivered(Lane.BEST_EFFORT, a, b);
            final byte[] large = bytes(1, 200_000);
            driver.kill();
            TransportPeer.until(
                    () -> {
                        final int code = a.send(Lane.RELIABLE, b, large);
                        assertTrue(code == Transport.SENT || code == Transport.BACK_PRESSURED, () -> "code=" + code);
                        a.send(Lane.BEST_EFFORT, b, bytes(1, 10));
                        return count(a, AeronCounter.DRIVERS_LOST) == 1 && count(b, AeronCounter.DRIVERS_LOST) == 1;
                    },
                    a,
                    b);
            assertEquals(Transport.BACK_PRESSURED, a.send(Lane.RELIABLE, b, large));
            assertTrue(count(a, AeronCounter.MESSAGE_BYTES_LOST) > 0, "what waited is counted");
            // Nobody is there: it is tried again and again, and nothing else goes wrong meanwhile.
            TransportPeer.until(() -> count(a, AeronCounter.DRIVER_CONNECTS_FAILED) > 0, a, b);
            driver.start();
            for (final Lane lane : Lane.values()) {
                untilDelivered(lane, a, b);
                untilDelivered(lane, b, a);
            }
        }
    }

    @Test
    void shouldKeepItsDriverWhenAllThreadsAreInterrupted() {
        final TransportPeer a = threaded();
        final TransportPeer b = threaded();
        untilDelivered(Lane.RELIABLE, a, b);
        int interrupted = 0;
        for (final Thread thread : Thread.getAllStackTraces().keySet()) {
            if (thread.getName().contains(folder.toString())) {
                thread.interrupt();
                interrupted++;
            }
        }
        assertEquals(1, interrupted);
        final TransportPeer late = threaded();
        untilDelivered(Lane.RELIABLE, late, a);
        untilDelivered(Lane.BEST_EFFORT, a, b);
        assertEquals(0, count(a, AeronCounter.DRIVERS_LOST));
        assertEquals(1, directories());
    }

    /** As systemd does with shared memory when its user logs out, or a cleaner with what looks old. */
    private static void remove(final Path directory) {
        try (Stream<Path> all = Files.walk(directory)) {
            for (final Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(path);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A directory in place of the driver's file, as long as one: nobody can read it, whoever he is. */
    private Path makeUnreadable() throws IOException {
        final Path file = folder.resolve("driver").resolve("cnc.dat");
        Files.createDirectories(file);
        for (int i = 0; i < 20; i++) {
            Files.createFile(file.resolve("x".repeat(100) + i));
        }
        return file;
    }

    @Test
    void shouldStartAnExternalDriverOnceWhatIsInItsWayIsGone() throws IOException {
        final Path file = makeUnreadable();
        try (DriverProcess driver = new DriverProcess(folder.resolve("driver"))) {
            driver.startAfterwards(() -> remove(file));
        }
    }

    private long directories() {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(Files::isDirectory).count();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path driverDirectory() throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(Files::isDirectory).findFirst().orElseThrow();
        }
    }

    @Test
    void shouldGetAnotherEmbeddedDriverWhenTheDirectoryOfItsOwnIsRemoved() throws IOException {
        final TransportPeer a = embedded();
        final TransportPeer b = embedded();
        untilDelivered(Lane.RELIABLE, a, b);
        remove(driverDirectory());
        final TransportPeer late = embedded();
        for (final Lane lane : Lane.values()) {
            untilDelivered(lane, late, a);
            untilDelivered(lane, a, late);
            untilDelivered(lane, a, b);
        }
        assertEquals(1, count(a, AeronCounter.DRIVERS_LOST));
        assertEquals(0, count(late, AeronCounter.DRIVERS_LOST));
    }

    @ParameterizedTest
    @ValueSource(strings = {"cnc.dat", "images", "publications"})
    void shouldGetAnotherEmbeddedDriverWhenAPartOfItsDirectoryIsRemoved(final String part) throws IOException {
        final TransportPeer a = embedded();
        remove(driverDirectory().resolve(part));
        TransportPeer.until(() -> count(a, AeronCounter.DRIVERS_CONNECTED) == 2, a);
        final TransportPeer late = embedded();
        untilDelivered(Lane.RELIABLE, late, a);
        untilDelivered(Lane.RELIABLE, a, late);
    }

    @Test
    void shouldGoOnWhenTheDirectoryOfAnExternalDriverIsRemoved() throws IOException {
        try (DriverProcess driver = new DriverProcess(folder.resolve("driver"))) {
            driver.start();
            final TransportPeer a = external();
            remove(folder.resolve("driver"));
            TransportPeer.until(() -> count(a, AeronCounter.DRIVERS_CONNECTED) == 2, a);
            final TransportPeer late = external();
            untilDelivered(Lane.RELIABLE, late, a);
            untilDelivered(Lane.BEST_EFFORT, a, late);
            assertEquals(1, count(a, AeronCounter.DRIVERS_LOST));
        }
    }

    @Test
    void shouldSayThatThereIsNoDriver() {
        final Path nowhere = folder.resolve("nowhere");
        final TransportException thrown = assertThrows(
                TransportException.class,
                () -> open(AeronTransportConfig.builder(ANY).aeronDirectory(nowhere)));
        assertTrue(thrown.getMessage().contains("aeronDirectory=" + nowhere), thrown::getMessage);
    }

    @Test
    void shouldCloseWhileThereIsNoDriver() {
        try (DriverProcess driver = new DriverProcess(folder.resolve("driver"))) {
            driver.start();
            final TransportPeer a = external();
            driver.kill();
            TransportPeer.until(() -> count(a, AeronCounter.DRIVERS_LOST) == 1, a);
            a.poll();
            a.close();
            assertEquals(Transport.CLOSED, a.send(Lane.RELIABLE, a, new byte[1]));
            TransportPeer.until(
                    () -> Thread.getAllStackTraces().keySet().stream()
                            .noneMatch(thread -> thread.getName().equals("gossip-aeron-connect")),
                    a);
        }
    }
}

package io.gossip.transport.aeron;

import static io.gossip.testkit.transport.TransportPeer.bytes;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import io.gossip.jqwik.DriverFolder;
import io.gossip.spi.Lane;
import io.gossip.testkit.transport.TransportPeer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The driver tells a node of a publication to it, and the node cannot map that: it has too many files open, for example. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
class LostImageTest {
    @DriverFolder
    private Path folder;

    private TransportPeer open() {
        return new TransportPeer(AeronTransport.open(AeronTransportConfig.builder(new NodeAddress("127.0.0.1", 0))
                .embeddedDirectory(folder)
                .ipc(false)
                .stallTimeout(Duration.ofMillis(500))
                .build()));
    }

    private List<Path> images() {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(path -> path.getParent().endsWith("images")).toList();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldBeReachedAgainLaterOnTheLane(final Lane lane) throws IOException {
        try (TransportPeer a = open();
                TransportPeer b = open()) {
            a.send(lane, b, bytes(1, 100));
            // The receiver has not looked yet.
            TransportPeer.until(() -> !images().isEmpty(), a);
            for (final Path image : images()) {
                Files.delete(image);
            }
            TransportPeer.until(
                    () -> {
                        a.send(lane, b, bytes(1, 100));
                        return !b.received().isEmpty();
                    },
                    a,
                    b);
            assertTrue(b.transport().countersByLabel().get("errors of Aeron") > 0);
        }
    }
}

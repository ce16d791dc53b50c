package io.gossip.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import io.gossip.NodeHealth.Problem;
import io.gossip.jqwik.DriverFolder;
import io.gossip.spi.Lane;
import io.gossip.spi.TransportConfiguration;
import io.gossip.spi.TransportProvider;
import io.gossip.testkit.transport.TransportPeer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A node that is bound to the wildcard address and advertises 127.0.0.2. Linux sends its replies from 127.0.0.1. */
@EnabledOnOs(OS.LINUX)
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WildcardBindTest {
    private static final NodeAddress LOOPBACK = new NodeAddress("127.0.0.1", 0);

    @DriverFolder
    private Path folder;

    private TransportPeer open(final NodeAddress bind, final NodeAddress advertise) {
        return new TransportPeer(AeronTransport.open(AeronTransportConfig.builder(bind)
                .advertise(advertise)
                .embeddedDirectory(folder)
                .ipc(false)
                .build()));
    }

    private TransportPeer openWildcard() {
        return open(new NodeAddress("0.0.0.0", 0), new NodeAddress("127.0.0.2", 0));
    }

    @Test
    void shouldBeReachableAtEveryAddressOfItsHost() {
        try (TransportPeer wildcard = openWildcard();
                TransportPeer sender = open(LOOPBACK, null)) {
            for (final String host : List.of("127.0.0.1", "127.0.0.2", "127.0.0.3")) {
                for (final Lane lane : Lane.values()) {
                    sender.send(lane, new NodeAddress(host, wildcard.address().port()), new byte[10]);
                }
            }
            TransportPeer.until(() -> wildcard.received().size() == 6, wildcard, sender);
            assertEquals(List.of(), wildcard.transport().currentProblems());
        }
    }

    @Test
    @Tag("long")
    void shouldNameTheRemedyWhenTheDriverOfAPeerDropsItsReplies() {
        try (ApplicationAeron application = new ApplicationAeron(folder.resolve("application"))) {
            final TransportProvider provider = AeronTransportProvider.using(application.client());
            try (TransportPeer wildcard = openWildcard();
                    TransportPeer sender = new TransportPeer(provider.open(new TransportConfiguration(
                            LOOPBACK, Optional.empty(), Map.of("connectTimeoutMs", "1000"))))) {
                TransportPeer.until(
                        () -> {
                            sender.send(Lane.BEST_EFFORT, wildcard, new byte[10]);
                            return !wildcard.transport().currentProblems().isEmpty();
                        },
                        wildcard,
                        sender);
                final Problem problem = wildcard.transport().currentProblems().get(0);
                assertEquals("wrong-reply-address", problem.code());
                assertTrue(problem.fact().contains("source=127.0.0.1 advertise=127.0.0.2:"), problem::fact);
                assertTrue(problem.remedy().contains("set bind to the advertised address"), problem::remedy);
                assertEquals(List.of(), wildcard.received());
            }
        }
    }
}

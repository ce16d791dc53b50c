package io.gossip.core.shell.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipException;
import io.gossip.NodeAddress;
import io.gossip.core.counters.NodeCounters;
import io.gossip.core.fixture.RecordingTransport;
import io.gossip.core.shell.monitoring.TransportCounters;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportConfiguration;
import io.gossip.spi.TransportException;
import io.gossip.spi.TransportProvider;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** The other thread is a queue here, which is worked off when the test says so. */
class TransportOpenerTest {
    private static final TransportConfiguration NAMED = at("node.service");
    private static final TransportConfiguration FOUND = at("10.0.0.1");

    private final Queue<Runnable> elsewhere = new ArrayDeque<>();
    private final List<TransportConfiguration> opened = new ArrayList<>();
    private final Transport transport = new RecordingTransport(FOUND.bind());
    private boolean isKnown = true;

    private final TransportProvider provider = new TransportProvider() {
        @Override
        public String name() {
            return "slow";
        }

        @Override
        public Transport open(final TransportConfiguration configuration) {
            opened.add(configuration);
            return transport;
        }

        @Override
        public TransportConfiguration prepare(final TransportConfiguration configuration) {
            assertSame(NAMED, configuration);
            if (!isKnown) {
                throw new TransportException("unknown host", null);
            }
            return FOUND;
        }
    };

    private final TransportOpener opener = new TransportOpener(
            () -> provider, NAMED, same -> same, new TransportCounters(), new NodeCounters(), elsewhere::add);

    private static TransportConfiguration at(final String host) {
        return new TransportConfiguration(new NodeAddress(host, 7_946), Optional.empty(), Map.of());
    }

    @Test
    void shouldNotLookUpANameOnTheProtocolThread() {
        assertTrue(assertThrows(GossipException.class, opener::get).getMessage().contains("node.service:7946"));
        assertThrows(GossipException.class, opener::get);
        assertEquals(List.of(), opened);
        assertEquals(1, elsewhere.size(), "asked once");
        elsewhere.remove().run();
        assertSame(transport, opener.get());
        assertEquals(List.of(FOUND), opened);
    }

    @Test
    void shouldAskAgainAfterALookUpThatFailed() {
        isKnown = false;
        assertThrows(GossipException.class, opener::get);
        elsewhere.remove().run();
        assertThrows(TransportException.class, opener::get);
        isKnown = true;
        assertThrows(GossipException.class, opener::get);
        elsewhere.remove().run();
        assertSame(transport, opener.get());
    }

    @Test
    void shouldOpenAtOnceForWhoMayWait() {
        assertSame(transport, opener.open());
        assertEquals(List.of(NAMED), opened);
        assertEquals(0, elsewhere.size());
    }
}

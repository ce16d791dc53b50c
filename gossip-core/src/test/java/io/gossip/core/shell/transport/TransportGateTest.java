package io.gossip.core.shell.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.GossipException;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.RecordingTransport;
import org.junit.jupiter.api.Test;

class TransportGateTest {
    /** Zero would pass for the length of a transport that has no envelope. */
    @Test
    void shouldFailToGiveTheEnvelopeLengthWhenShut() {
        final RecordingTransport transport = new RecordingTransport(Cluster.address(0));
        try (TransportGate gate = new TransportGate(() -> transport, Cluster.address(0))) {
            final GossipException error = assertThrows(GossipException.class, gate::envelopeLength);
            assertEquals("not open, address=" + Cluster.address(0), error.getMessage());
        }
    }
}

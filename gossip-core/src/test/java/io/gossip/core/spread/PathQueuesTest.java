package io.gossip.core.spread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Heard;
import io.gossip.core.fixture.Packets;
import io.gossip.core.fixture.Parts;
import io.gossip.core.fixture.RecordingTransport.Sent;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The only other member is remote, and its path is congested. */
class PathQueuesTest extends BroadcastFixture {
    private static final long START_NS = 5_000 * Cluster.MS;

    private List<Sent> congestAndWrite(final int writes) {
        begin(1, Parts.PLENTY);
        for (int second = 1; second <= 5; second++) {
            final long roundTripNs = (second <= 3 ? 80 : 880) * Cluster.MS;
            parts.outbox.flow().onPingAck(parts.member(1).link(), roundTripNs, second * 1_000L * Cluster.MS);
        }
        final List<Sent> sent = new ArrayList<>();
        for (int i = 0; i < writes; i++) {
            sent.addAll(write("value-" + i, START_NS + i * Cluster.MS));
        }
        return sent;
    }

    @Test
    void shouldSendTheWaitingWritesAsOneBroadcastWhenTheWindowOpens() {
        final List<Sent> sent = congestAndWrite(100);
        assertTrue(sent.size() < 10, "sent=" + sent.size());

        sent.forEach(packet -> take(packet, START_NS + 100 * Cluster.MS));
        assertEquals(0, broadcaster.openCount());
        assertTrue(broadcaster.isAwaitingOwnAcks());

        final List<Sent> combined = next();
        assertEquals(1, Packets.all(combined, Heard.Share.class).size());
        take(combined.get(0), START_NS + 200 * Cluster.MS);
        assertFalse(broadcaster.isAwaitingOwnAcks());
    }

    @Test
    void shouldLeaveNothingWaitingWhenNoAcknowledgementComes() {
        congestAndWrite(100);

        for (int i = 0; i < 100 && broadcaster.deadlineNs() != Long.MAX_VALUE; i++) {
            next();
        }

        assertEquals(Long.MAX_VALUE, broadcaster.deadlineNs());
        assertFalse(broadcaster.isAwaitingOwnAcks());
    }
}

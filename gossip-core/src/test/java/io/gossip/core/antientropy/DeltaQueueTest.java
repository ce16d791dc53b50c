package io.gossip.core.antientropy;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.StoreKey;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Parts;
import io.gossip.store.OwnerDigest;
import org.junit.jupiter.api.Test;

class DeltaQueueTest {
    private static final long TICK_NS = 200 * Cluster.MS;
    private static final int MESSAGE_LENGTH = 8_000;

    /** On a narrow link, the next request can follow only long after the previous one. */
    @Test
    void shouldCountTheIdleTimeOfATransferFromTheEndOfItsLastMessage() {
        final Parts parts = new Parts();
        parts.store.self().put(StoreKey.bytes("a"), new byte[5_000]);
        parts.store.self().put(StoreKey.bytes("b"), new byte[5_000]);
        final DeltaQueue deltas = new DeltaQueue(parts.store.replica(), TICK_NS);
        final OwnerDigest request = new OwnerDigest();
        request.setNothing(parts.identity.hash());
        deltas.request(request, 0);
        deltas.fill(parts.outbox.bulk(MESSAGE_LENGTH), MESSAGE_LENGTH, MESSAGE_LENGTH, MESSAGE_LENGTH);
        final long endNs = 2 * DeltaQueue.MAX_IDLE_NS;

        deltas.onMessageEnded(true, endNs);

        deltas.expire(endNs + DeltaQueue.MAX_IDLE_NS);
        assertFalse(deltas.isEmpty());
        deltas.expire(endNs + DeltaQueue.MAX_IDLE_NS + TICK_NS);
        assertTrue(deltas.isEmpty());
    }
}

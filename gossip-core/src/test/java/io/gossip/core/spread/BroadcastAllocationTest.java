package io.gossip.core.spread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gossip.NodeAddress;
import io.gossip.StoreKey;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Parts;
import io.gossip.core.membership.Member;
import io.gossip.core.send.Outbox;
import io.gossip.core.wire.PacketDescriptor;
import io.gossip.core.wire.PacketRoom;
import io.gossip.core.wire.sbe.MessageHeaderEncoder;
import io.gossip.core.wire.sbe.ShareEncoder;
import io.gossip.spi.Lane;
import io.gossip.spi.PacketHandler;
import io.gossip.spi.Transport;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

/** Writes are handed on for ever without garbage, those that are answered and those that are not. */
class BroadcastAllocationTest {
    private static final int MAX_ROUNDS = 200;
    private static final int WRITES = 2_000;

    private static final int LIFE_TAG = Cluster.HASH.ofLife(Cluster.FIRST_COUNTER, 7);

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final Parts parts = new Parts().withMembers(60);
    private final Tokens tokens = new Tokens();
    private final Outbox outbox = new Outbox(
            Cluster.HASH.clusterHash(),
            parts.identity.hash(),
            128 << 10,
            PacketRoom.own(),
            Parts.PLENTY,
            () -> false,
            tokens,
            parts.counters);
    private final Broadcaster broadcaster = newBroadcaster(Duration.ZERO);
    private final BroadcastReceiver sharedWrites =
            new BroadcastReceiver(broadcaster, parts.store.replica(), parts.table);
    private final Member sender = parts.member(1);
    private long nowNs;
    private int version;

    private Broadcaster newBroadcaster(final Duration linger) {
        return new Broadcaster(
                parts.table,
                parts.identity.hash(),
                outbox,
                parts.store.replica(),
                new Rumors(
                        Cluster.intervals(),
                        true,
                        new RumorQueue(parts.table::presentCount),
                        parts.news,
                        parts.sampler,
                        outbox,
                        parts.store.replica(),
                        parts.identity.hash()),
                parts.random,
                250 * Cluster.MS,
                linger);
    }

    /** Keeps the numbers of the shares it is given, as long as there is room. */
    private static final class Tokens implements Transport {
        private static final int OFFSET = PacketDescriptor.HEADER_LENGTH
                + PacketDescriptor.FRAME_LENGTH_LENGTH
                + MessageHeaderEncoder.ENCODED_LENGTH
                + ShareEncoder.tokenEncodingOffset();

        private final int[] sent = new int[64];
        private int count;

        @Override
        public int send(
                final Lane lane,
                final NodeAddress destination,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            if (count < sent.length) {
                sent[count++] = buffer.getInt(offset + OFFSET, PacketDescriptor.BYTE_ORDER);
            }
            return SENT;
        }

        @Override
        public NodeAddress localAddress() {
            return Cluster.address(0);
        }

        @Override
        public int maxPacketLength() {
            return 1_400;
        }

        @Override
        public int maxReliableLength() {
            return 256 << 10;
        }

        @Override
        public int poll(final PacketHandler handler, final int limit) {
            return 0;
        }

        @Override
        public void await(final long timeoutNs) {}

        @Override
        public void wakeup() {}

        @Override
        public void close() {}
    }

    /** Each write is handed on in a range of its own; of eight answers one gets lost. */
    private void run() {
        for (int i = 0; i < WRITES; i++) {
            nowNs += Cluster.MS;
            outbox.at(nowNs);
            version++;
            broadcaster.onPublish(parts.identity.hash(), 0, false, nowNs);
            broadcaster.forward(parts.identity.hash(), 7, version, false, version, -1, 0, nowNs);
            broadcaster.run(nowNs);
            for (int token = 1; token < tokens.count; token++) {
                broadcaster.onTaken(sender, Lane.BEST_EFFORT, tokens.sent[token], nowNs);
            }
            tokens.count = 0;
        }
    }

    /** Each write comes with a range of its own; every other one is never here. */
    private void take() {
        for (int i = 0; i < WRITES; i++) {
            nowNs += Cluster.MS;
            outbox.at(nowNs);
            version++;
            sharedWrites.beginPacket();
            sharedWrites.onRange(false, version, -1, version);
            sharedWrites.onWrite(parts.identity.hash(), LIFE_TAG, 1 + i % 2, false, sender.hash(), nowNs);
            sharedWrites.endPacket(sender);
            broadcaster.run(nowNs);
            sharedWrites.onPublish(parts.identity.hash(), nowNs);
            tokens.count = 0;
        }
    }

    private void assertNoGarbage(final Broadcaster tested, final Runnable writes) {
        parts.store.self().put(StoreKey.utf8("k"), "v");
        long allocated = Long.MAX_VALUE;
        for (int round = 0; allocated != 0 && round < MAX_ROUNDS; round++) {
            final long before = threads.getCurrentThreadAllocatedBytes();
            writes.run();
            allocated = threads.getCurrentThreadAllocatedBytes() - before;
        }
        assertEquals(0, allocated);
        assertTrue(tested.openCount() > 0);
    }

    @Test
    void shouldHandOnWithoutGarbage() {
        assertNoGarbage(broadcaster, this::run);
    }

    @Test
    void shouldTakeWhatIsHandedOnWithoutGarbage() {
        assertNoGarbage(broadcaster, this::take);
    }

    @Test
    void shouldLingerAndCollectWithoutGarbage() {
        final Broadcaster lingering = newBroadcaster(Duration.ofMillis(5));
        final long own = parts.identity.hash();
        assertNoGarbage(lingering, () -> {
            for (int i = 0; i < WRITES; i++) {
                nowNs += Cluster.MS;
                outbox.at(nowNs);
                lingering.onPublish(own, 0, false, nowNs);
                lingering.spread(own, nowNs);
                lingering.forward(sender.hash(), 7, ++version, false, 0, -1, 0, nowNs);
                lingering.run(nowNs);
            }
        });
    }
}

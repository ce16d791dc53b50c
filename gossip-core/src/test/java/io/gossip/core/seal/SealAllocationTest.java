package io.gossip.core.seal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.management.ThreadMXBean;
import io.gossip.NodeAddress;
import io.gossip.NodeCounter;
import io.gossip.core.counters.NodeCounters;
import io.gossip.core.finding.Findings;
import io.gossip.spi.Lane;
import io.gossip.spi.NioBuffer;
import io.gossip.spi.PacketHandler;
import io.gossip.spi.Transport;
import java.lang.management.ManagementFactory;
import java.util.Random;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

/** Sealing, opening and refusing leave no garbage, as measured by the JVM itself. */
class SealAllocationTest {
    private static final int MEASURED = Boolean.getBoolean("long") ? 100_000 : 20_000;
    private static final int MAX_ROUNDS = 10;

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final Slot below = new Slot(new NodeAddress("10.0.0.1", 1));
    private final Slot otherBelow = new Slot(new NodeAddress("10.0.0.2", 1));
    private final NodeCounters counters = new NodeCounters();
    private final SealedTransport a = transport(below, new NodeCounters(), 1);
    private final SealedTransport b = transport(otherBelow, counters, 2);
    private final NioBuffer packet = NioBuffer.wrapping(Wire.packet("x".repeat(100)));
    private long received;
    private final PacketHandler handler = (lane, source, buffer, offset, length) -> received += length;

    /** Holds the packet that was sent last, and whom it came from. */
    private static final class Slot implements Transport {
        private final NodeAddress address;
        private final NioBuffer sent = NioBuffer.allocateDirect(1_400);
        private final NioBuffer arrived = NioBuffer.allocateDirect(1_400);
        private int sentLength;
        private int arrivedLength;
        private NodeAddress source;

        Slot(final NodeAddress address) {
            this.address = address;
        }

        void carryTo(final Slot to) {
            if (sentLength > 0) {
                to.arrived.putBytes(0, sent, 0, sentLength);
                to.arrivedLength = sentLength;
                to.source = address;
                sentLength = 0;
            }
        }

        @Override
        public int send(
                final Lane lane,
                final NodeAddress destination,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            buffer.getBytes(offset, sent, 0, length);
            sentLength = length;
            return SENT;
        }

        @Override
        public int poll(final PacketHandler handler, final int limit) {
            if (arrivedLength == 0) {
                return 0;
            }
            final int length = arrivedLength;
            arrivedLength = 0;
            handler.onPacket(Lane.BEST_EFFORT, source, arrived, 0, length);
            return 1;
        }

        @Override
        public NodeAddress localAddress() {
            return address;
        }

        @Override
        public int maxPacketLength() {
            return 1_400;
        }

        @Override
        public int maxReliableLength() {
            return 1 << 17;
        }

        @Override
        public void await(final long timeoutNs) {}

        @Override
        public void wakeup() {}

        @Override
        public void close() {}
    }

    private static SealedTransport transport(final Transport below, final NodeCounters counters, final long seed) {
        return new SealedTransport(
                below,
                new KeyRing(Wire.keys("1"), nowNs -> null, Wire.GRACE_NS),
                Wire.SETTINGS,
                () -> 1,
                new Random(seed)::nextLong,
                counters,
                new StrangeKeys(new Findings()));
    }

    private void exchange(final int packets, final int damagedOffset) {
        for (int i = 0; i < packets; i++) {
            a.poll(handler, 1);
            a.send(Lane.BEST_EFFORT, otherBelow.address, packet, 0, packet.capacity());
            below.carryTo(otherBelow);
            if (damagedOffset >= 0) {
                otherBelow.arrived.putByte(damagedOffset, (byte) ~otherBelow.arrived.getByte(damagedOffset));
            }
            b.poll(handler, 1);
            otherBelow.carryTo(below);
        }
    }

    /** Question, answer, and the same the other way. */
    private void meet() {
        a.send(Lane.BEST_EFFORT, otherBelow.address, packet, 0, packet.capacity());
        for (int i = 0; i < 4; i++) {
            below.carryTo(otherBelow);
            b.poll(handler, 1);
            otherBelow.carryTo(below);
            a.poll(handler, 1);
        }
    }

    private void assertNoGarbage(final int damagedOffset) {
        long allocated = Long.MAX_VALUE;
        // The compiler allocates now and then on the running thread; what the code allocates comes back in every round.
        for (int round = 0; round < MAX_ROUNDS && allocated != 0; round++) {
            final long before = threads.getCurrentThreadAllocatedBytes();
            exchange(MEASURED, damagedOffset);
            allocated = threads.getCurrentThreadAllocatedBytes() - before;
        }
        assertEquals(0, allocated, "bytes in " + MEASURED + " packets");
    }

    @Test
    void shouldLeaveNoGarbageBehindS3() {
        meet();
        final long before = received;
        exchange(1, -1);
        assertEquals(packet.capacity(), received - before, "they know each other");
        assertNoGarbage(-1);

        final long refused = counters.value(NodeCounter.PACKETS_WRONG_TAG);
        assertNoGarbage(50);
        assertEquals(0, (counters.value(NodeCounter.PACKETS_WRONG_TAG) - refused) % MEASURED);

        assertNoGarbage(Envelope.KEY_OFFSET);
        assertNoGarbage(0);
    }
}

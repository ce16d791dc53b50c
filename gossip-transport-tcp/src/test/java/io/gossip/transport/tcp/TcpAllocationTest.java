package io.gossip.transport.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.management.ThreadMXBean;
import io.gossip.spi.Lane;
import io.gossip.spi.NioBuffer;
import io.gossip.spi.PacketHandler;
import io.gossip.spi.Transport;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The contract of all transports measures one sender. Here several alternate, and heartbeats are sent between the packets. */
@Isolated("the JDK's selector boxes file descriptors above 127")
class TcpAllocationTest {
    private static final int PACKETS = 1_000;
    private static final int MAX_ROUNDS = 30;

    @RegisterExtension
    final Loopback loopback = new Loopback();

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final Transport receiver = open();
    private final Transport[] senders = {open(), open(), open()};
    private final NioBuffer packet = NioBuffer.allocateDirect(500);
    private long received;
    private final PacketHandler handler = (lane, source, buffer, offset, length) -> received++;

    private Transport open() {
        return loopback.open(Optional.empty(), Map.of());
    }

    private long allocatedByRound(final Lane lane) {
        loopback.jump(Duration.ofMillis(100));
        final long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < PACKETS; i++) {
            final Transport sender = senders[i % senders.length];
            final long expected = received + 1;
            assertEquals(Transport.SENT, sender.send(lane, receiver.localAddress(), packet, 0, packet.capacity()));
            while (received < expected) {
                sender.poll(handler, 16);
                receiver.poll(handler, 16);
            }
        }
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    @ParameterizedTest
    @EnumSource
    void shouldAllocateNothingForAPacketWhenSendersAlternate(final Lane lane) {
        for (final Transport sender : senders) {
            sender.onMembersChanged(() -> Set.of(receiver.localAddress()));
        }
        long least = Long.MAX_VALUE;
        for (int i = 0; i < MAX_ROUNDS && least > 0; i++) {
            least = Math.min(least, allocatedByRound(lane));
        }
        assertEquals(0, least);
    }
}

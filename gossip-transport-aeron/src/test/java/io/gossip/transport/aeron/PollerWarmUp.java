package io.gossip.transport.aeron;

import com.sun.management.ThreadMXBean;
import io.gossip.NodeAddress;
import io.gossip.spi.Lane;
import io.gossip.spi.NioBuffer;
import io.gossip.spi.PacketHandler;
import io.gossip.spi.Transport;
import io.gossip.testkit.transport.TransportPeer;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;

/**
 * Waits for C2 to compile Aeron's socket pollers, which allocate an iterator in each duty cycle until then. On a busy machine, that can
 * take longer than an allocation test runs.
 */
final class PollerWarmUp {
    private static final int PACKETS = 100;

    private PollerWarmUp() {}

    /**
     * Sends packets through the folder's embedded driver until a batch allocates nothing. It also returns after a timeout, so that the
     * test itself reports a transport that always allocates.
     */
    static void run(final Path folder) {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final NioBuffer packet = NioBuffer.allocate(Long.BYTES);
        final PacketHandler ignore = (lane, source, buffer, offset, length) -> {};
        final long startNs = System.nanoTime();
        try (Transport transport = AeronTransport.open(AeronTransportConfig.builder(new NodeAddress("127.0.0.1", 0))
                .embeddedDirectory(folder)
                .ipc(false)
                .build())) {
            while (System.nanoTime() - startNs < TransportPeer.PATIENCE_NS) {
                final long before = threads.getCurrentThreadAllocatedBytes();
                int received = 0;
                for (int i = 0; i < PACKETS; i++) {
                    transport.send(Lane.BEST_EFFORT, transport.localAddress(), packet, 0, Long.BYTES);
                    received += transport.poll(ignore, PACKETS);
                }
                if (received > 0 && threads.getCurrentThreadAllocatedBytes() == before) {
                    return;
                }
            }
        }
    }
}

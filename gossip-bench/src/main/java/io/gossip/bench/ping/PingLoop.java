package io.gossip.bench.ping;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.gossip.spi.NioBuffer;
import java.nio.file.Path;
import org.agrona.CloseHelper;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.BackoffIdleStrategy;

/** Two ends in one process, which one thread drives without waiting: what a packet costs that is sent and received. */
public final class PingLoop implements AutoCloseable {
    private final MediaDriver driverOrNull;
    private final PingEnd from;
    private final PingEnd to;
    private final MutableDirectBuffer packet = NioBuffer.allocateDirect(Packets.LENGTH);
    private final PingEnd.Handler handler = (buffer, offset, length) -> this.received++;
    private long sent;
    private long received;

    /** Over what. */
    public enum Over {
        /** Datagram channels. */
        CHANNEL,
        /** The UDP transport. */
        UDP,
        /** Aeron, by the memory of a driver of this process. */
        MEMORY,
        /** The Aeron transport, which takes the same way. */
        AERON
    }

    /** @param over opened twice */
    public PingLoop(final Over over) {
        driverOrNull = over == Over.MEMORY ? AeronEnd.launch(ThreadingMode.SHARED, new BackoffIdleStrategy()) : null;
        final Path directory = Path.of(driverOrNull == null ? "" : driverOrNull.aeronDirectoryName());
        final PingVariant variant =
                switch (over) {
                    case CHANNEL -> PingVariant.CHANNEL_SPIN;
                    case UDP -> PingVariant.UDP_SPIN;
                    case MEMORY -> PingVariant.BARE_IPC_SPIN;
                    case AERON -> PingVariant.AERON_SPIN;
                };
        from = variant.open(directory);
        to = variant.open(directory);
        from.connect(to.port());
        to.connect(from.port());
    }

    /**
     * Sends one packet and receives it.
     *
     * @return packets received so far
     */
    public long exchange() {
        while (!from.trySend(packet, 0, Packets.LENGTH)) {
            from.poll(handler);
        }
        sent++;
        while (received < sent) {
            if (to.poll(handler) == 0) {
                from.poll(handler);
            }
        }
        return received;
    }

    @Override
    public void close() {
        from.close();
        to.close();
        CloseHelper.close(driverOrNull);
    }
}

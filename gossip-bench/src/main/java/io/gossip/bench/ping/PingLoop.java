package io.gossip.bench.ping;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.gossip.spi.NioBuffer;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.NanoClock;

/** Two ends in one process, which one thread drives without waiting: what a packet costs that is sent and received. */
public final class PingLoop implements AutoCloseable {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    /** Far more than an exchange normally needs, so that it does not read the clock. */
    private static final int RETRIES_PER_CLOCK_READ = 1 << 10;

    private final NanoClock clock;
    private final MediaDriver driverOrNull;
    private final PingEnd from;
    private final PingEnd to;
    private final MutableDirectBuffer packet = NioBuffer.allocateDirect(Packets.LENGTH);
    private final PingEnd.Handler handler = (buffer, offset, length) -> this.received++;
    private long sent;
    private long received;
    private long deadlineNs;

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
        clock = System::nanoTime;
        driverOrNull = over == Over.MEMORY ? AeronEnd.launch(ThreadingMode.SHARED, new BackoffIdleStrategy()) : null;
        final Path directory = Path.of(driverOrNull == null ? "" : driverOrNull.aeronDirectoryName());
        final PingVariant variant = switch (over) {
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

    /** Uses two ends that are already connected. */
    PingLoop(final PingEnd from, final PingEnd to, final NanoClock clock) {
        this.clock = clock;
        this.from = from;
        this.to = to;
        driverOrNull = null;
    }

    /**
     * Sends one packet and receives it.
     *
     * @return packets received so far
     * @throws IllegalStateException if the packet has not arrived after a minute
     */
    public long exchange() {
        long retries = 0;
        while (!from.trySend(packet, 0, Packets.LENGTH)) {
            from.poll(handler);
            checkDeadline(++retries);
        }
        sent++;
        while (received < sent) {
            if (to.poll(handler) == 0) {
                from.poll(handler);
                checkDeadline(++retries);
            }
        }
        return received;
    }

    private void checkDeadline(final long retries) {
        if (retries % RETRIES_PER_CLOCK_READ != 0) {
            return;
        }
        final long nowNs = clock.nanoTime();
        if (retries == RETRIES_PER_CLOCK_READ) {
            deadlineNs = nowNs + TIMEOUT_NS;
        } else if (nowNs - deadlineNs > 0) {
            throw new IllegalStateException("a packet did not arrive in time, timeoutSeconds="
                    + TimeUnit.NANOSECONDS.toSeconds(TIMEOUT_NS) + " sent=" + sent + " received=" + received);
        }
    }

    @Override
    public void close() {
        from.close();
        to.close();
        CloseHelper.close(driverOrNull);
    }
}

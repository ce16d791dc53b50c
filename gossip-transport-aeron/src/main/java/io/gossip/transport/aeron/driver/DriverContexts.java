package io.gossip.transport.aeron.driver;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.NakFlyweight;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/** The configuration of an embedded media driver. Whatever is not set here follows Aeron's system properties. */
final class DriverContexts {
    /** The clients live in this process. One that pauses for a long time pauses with the driver, and is not dead. */
    static final long CLIENT_LIVENESS_NS = TimeUnit.SECONDS.toNanos(60);

    private static final int TERM_LENGTH = 64 * 1024;
    private static final int BUFFER_LENGTH = 1024 * 1024;
    /** A counter takes 128 bytes. A publication and its image have nine or ten, so a full mesh of 32 nodes needs 10,000. */
    private static final int COUNTERS_LENGTH = 2 * BUFFER_LENGTH;

    private static final int RING_TRAILER_LENGTH = 768;
    private static final int BROADCAST_TRAILER_LENGTH = 128;
    private static final int ERROR_LENGTH = 4 * BUFFER_LENGTH;
    /** The most images of one lane of one node. Each costs memory, and unknown peers can ask for them. */
    private static final int SESSION_LIMIT = 1_024;

    /** The protocol detects failures. This only limits how long Aeron keeps the resources of a dead peer. */
    private static final long LIVENESS_NS = TimeUnit.SECONDS.toNanos(2);

    private static final long LINGER_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long TIMER_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private DriverContexts() {}

    static MediaDriver.Context create(final DriverSettings settings) {
        final MediaDriver.Context context = new MediaDriver.Context()
                .threadingMode(ThreadingMode.valueOf(settings.threadingMode()))
                .sharedThreadFactory(DriverContexts::daemon)
                .sharedNetworkThreadFactory(DriverContexts::daemon)
                .conductorThreadFactory(DriverContexts::daemon)
                .senderThreadFactory(DriverContexts::daemon)
                .receiverThreadFactory(DriverContexts::daemon)
                .sendChannelEndpointSupplier(FilteringEndpoint::new)
                .statusMessageTimeoutNs(HeartbeatFilter.INTERVAL_NS)
                .publicationTermBufferLength(TERM_LENGTH)
                .ipcTermBufferLength(TERM_LENGTH)
                .termBufferSparseFile(false)
                .counterValuesBufferLength(COUNTERS_LENGTH)
                .conductorBufferLength(BUFFER_LENGTH + RING_TRAILER_LENGTH)
                .toClientsBufferLength(BUFFER_LENGTH + BROADCAST_TRAILER_LENGTH)
                .errorBufferLength(ERROR_LENGTH)
                .imageLivenessTimeoutNs(LIVENESS_NS)
                .publicationConnectionTimeoutNs(LIVENESS_NS)
                .publicationLingerTimeoutNs(LINGER_NS)
                .timerIntervalNs(TIMER_NS)
                .clientLivenessTimeoutNs(CLIENT_LIVENESS_NS)
                .publicationUnblockTimeoutNs(2 * CLIENT_LIVENESS_NS)
                .driverTimeoutMs(settings.timeoutMs())
                .warnIfDirectoryExists(false);
        if (System.getProperty("aeron.shared.idle.strategy") == null) {
            context.sharedIdleStrategy(new Pauses(settings.maxParkNs()));
        }
        if (System.getProperty("aeron.low.file.store.warning.threshold") == null) {
            // Aeron's default of 160 MiB is meant for terms of 16 MiB.
            context.lowStorageWarningThreshold(0);
        }
        // The driver is given only IP addresses, so it needs no resolver thread. The setter depends on the version.
        if (!trySet(context, "asyncExecutorEnabled", boolean.class, false)) {
            trySet(context, "asyncTaskExecutorThreads", int.class, 0);
        }
        trySet(context, "streamSessionLimit", int.class, SESSION_LIMIT);
        return context;
    }

    /** Calls a setter that some supported versions of Aeron lack, and returns whether this version has it. */
    private static boolean trySet(
            final MediaDriver.Context context, final String name, final Class<?> type, final Object value) {
        try {
            MediaDriver.Context.class.getMethod(name, type).invoke(context, value);
            return true;
        } catch (final NoSuchMethodException e) {
            return false;
        } catch (final ReflectiveOperationException e) {
            throw new IllegalStateException("Aeron rejected a setting, " + name + "=" + value, e);
        }
    }

    /** The driver does not keep the JVM alive. The next process removes the directory that an abrupt exit leaves behind. */
    private static Thread daemon(final Runnable work) {
        final Thread thread = new Thread(work);
        thread.setDaemon(true);
        return thread;
    }

    /** A send socket that drops surplus heartbeats and NAKs. */
    private static final class FilteringEndpoint extends SendChannelEndpoint {
        private final HeartbeatFilter filter = new HeartbeatFilter();
        private final RetransmitBackoff backoff = new RetransmitBackoff();
        private final NanoClock clock;

        FilteringEndpoint(final UdpChannel channel, final AtomicCounter status, final MediaDriver.Context context) {
            super(channel, status, context);
            clock = context.senderCachedNanoClock();
        }

        @Override
        public int send(final ByteBuffer frame) {
            return filter.shouldSend(frame, clock.nanoTime()) ? super.send(frame) : frame.remaining();
        }

        @Override
        public void onNakMessage(
                final NakFlyweight nak, final UnsafeBuffer buffer, final int length, final InetSocketAddress source) {
            if (backoff.shouldRetransmit(nak.sessionId(), nak.termId(), nak.termOffset(), clock.nanoTime())) {
                super.onNakMessage(nak, buffer, length, source);
            }
        }

        @Override
        public void registerForSend(final NetworkPublication publication) {
            super.registerForSend(publication);
            backoff.add(publication.sessionId());
        }

        @Override
        public void unregisterForSend(final NetworkPublication publication) {
            super.unregisterForSend(publication);
            backoff.remove(publication.sessionId());
            filter.remove(publication.sessionId(), publication.streamId());
        }
    }
}

package io.gossip.bench.ping;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.logbuffer.BufferClaim;
import io.aeron.logbuffer.FragmentHandler;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/** The baseline: one publication and one subscription, with Aeron's own client, driver and idle strategies and no code of the transport. */
final class AeronEnd implements PingEnd {
    private static final int STREAM_ID = 1;
    private static final int FRAGMENTS = 64;
    /** An offer has to be repeated at the end of a term. */
    private static final int ADMIN_RETRIES = 3;
    /** The same as the transport's default. */
    private static final String TERM = "term-length=65536";

    private final MediaDriver driverOrNull;
    private final AgentInvoker invokerOrNull;
    private final Aeron aeron;
    private final boolean isIpc;
    private final IdleStrategy idle;
    private final BufferClaim claim = new BufferClaim();
    private final Subscription subscription;
    private final FragmentHandler adapter =
            (buffer, offset, length, header) -> this.handler.onPacket(buffer, offset, length);
    private final int port;
    private ExclusivePublication publication;
    private Handler handler;

    private AeronEnd(
            final MediaDriver driverOrNull, final String directory, final boolean isIpc, final IdleStrategy idle) {
        this.driverOrNull = driverOrNull;
        this.invokerOrNull = driverOrNull == null ? null : driverOrNull.sharedAgentInvoker();
        this.isIpc = isIpc;
        this.idle = idle;
        aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(directory)
                .useConductorAgentInvoker(invokerOrNull != null)
                .driverAgentInvoker(invokerOrNull));
        if (isIpc) {
            // Over IPC the stream id serves as the port.
            port = (int) (aeron.nextCorrelationId() & Integer.MAX_VALUE);
            subscription = aeron.addSubscription("aeron:ipc", port);
        } else {
            subscription =
                    aeron.addSubscription("aeron:udp?reliable=false|endpoint=" + PingVariant.HOST + ":0", STREAM_ID);
            port = boundPort();
        }
    }

    /** Returns an end on UDP whose driver has one thread. That thread and the caller each idle with a strategy from the supplier. */
    static AeronEnd withDriverThread(final Supplier<IdleStrategy> strategies) {
        final MediaDriver driver = launch(ThreadingMode.SHARED, strategies.get());
        return new AeronEnd(driver, driver.aeronDirectoryName(), false, strategies.get());
    }

    /** Returns an end on UDP whose caller spins and runs the driver, which is the fastest arrangement with one core per end. */
    static AeronEnd spinning() {
        final MediaDriver driver = launch(ThreadingMode.INVOKER, BusySpinIdleStrategy.INSTANCE);
        return new AeronEnd(driver, driver.aeronDirectoryName(), false, BusySpinIdleStrategy.INSTANCE);
    }

    /** Returns an end on IPC through a running driver. */
    static AeronEnd overIpc(final Path directory, final IdleStrategy idle) {
        return new AeronEnd(null, directory.toString(), true, idle);
    }

    /** Starts a driver that deletes its directory when it is closed. */
    static MediaDriver launch(final ThreadingMode mode, final IdleStrategy idle) {
        return MediaDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(CommonContext.generateRandomDirName())
                .threadingMode(mode)
                .sharedIdleStrategy(idle)
                .dirDeleteOnShutdown(true));
    }

    private int boundPort() {
        while (subscription.localSocketAddresses().isEmpty()) {
            invoke();
            Thread.onSpinWait();
        }
        final String bound = subscription.localSocketAddresses().get(0);
        return Integer.parseInt(bound.substring(bound.lastIndexOf(':') + 1));
    }

    private void invoke() {
        if (invokerOrNull != null) {
            invokerOrNull.invoke();
            aeron.conductorAgentInvoker().invoke();
        }
    }

    @Override
    public int port() {
        return port;
    }

    @Override
    public void connect(final int peer) {
        publication = isIpc
                ? aeron.addExclusivePublication("aeron:ipc?" + TERM, peer)
                : aeron.addExclusivePublication(
                        "aeron:udp?endpoint=" + PingVariant.HOST + ":" + peer + "|" + TERM, STREAM_ID);
    }

    @Override
    public boolean trySend(final DirectBuffer buffer, final int offset, final int length) {
        long position = Publication.ADMIN_ACTION;
        for (int i = 0; i < ADMIN_RETRIES && position == Publication.ADMIN_ACTION; i++) {
            position = publication.tryClaim(length, claim);
        }
        if (position <= 0) {
            invoke();
            return false;
        }
        buffer.getBytes(offset, claim.buffer(), claim.offset(), length);
        claim.commit();
        return true;
    }

    @Override
    public int poll(final Handler to) {
        handler = to;
        invoke();
        return subscription.poll(adapter, FRAGMENTS);
    }

    @Override
    public void idle(final boolean hasWorked) {
        idle.idle(hasWorked ? 1 : 0);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(aeron, driverOrNull);
    }
}

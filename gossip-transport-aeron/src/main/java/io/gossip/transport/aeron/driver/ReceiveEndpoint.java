package io.gossip.transport.aeron.driver;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A node's receive socket in an embedded driver. It diverts overtaken packets, and reads its backlog after a pause. A node that invokes
 * the driver sleeps on it.
 */
final class ReceiveEndpoint extends ReceiveChannelEndpoint {
    /** A shorter pause cannot time out an image, even if it begins just before a heartbeat is due. */
    private static final long PAUSE_NS = DriverContexts.LIVENESS_NS / 2;

    /** Allows several datagrams for each image of both lanes, and keeps a flood from holding the thread. */
    private static final int MAX_BACKLOG = 8 * DriverContexts.SESSION_LIMIT;

    private final ChannelOwner owner;
    private final boolean isInvoked;
    private final NanoClock clock;
    private final DataHeaderFlyweight data = new DataHeaderFlyweight();
    private final SetupFlyweight setup = new SetupFlyweight();
    private long readNs;

    ReceiveEndpoint(
            final UdpChannel channel,
            final DataPacketDispatcher dispatcher,
            final AtomicCounter status,
            final MediaDriver.Context context,
            final ChannelOwner owner) {
        super(channel, dispatcher, status, context);
        this.owner = owner;
        isInvoked = context.threadingMode() == ThreadingMode.INVOKER;
        clock = context.receiverCachedNanoClock();
        readNs = clock.nanoTime();
    }

    @Override
    public void openDatagramChannel(final AtomicCounter statusIndicator) {
        super.openDatagramChannel(statusIndicator);
        if (isInvoked) {
            owner.waiter().watchDriverSocket(receiveDatagramChannel());
        }
    }

    /**
     * Aeron reads one datagram and then checks all images for a timeout. After a pause, it would end the images of live peers whose
     * datagrams are still in the socket, and discard their data.
     */
    @Override
    public InetSocketAddress receive(final ByteBuffer buffer) {
        final long previousNs = readNs;
        readNs = clock.nanoTime();
        InetSocketAddress source = super.receive(buffer);
        if (readNs - previousNs > PAUSE_NS) {
            for (int i = 0; i < MAX_BACKLOG && source != null; i++) {
                dispatch(buffer, source);
                source = super.receive(buffer);
            }
        }
        return source;
    }

    /** Handles a datagram of the backlog. Round-trip measurements are dropped, because they would include the pause. */
    private void dispatch(final ByteBuffer datagram, final InetSocketAddress source) {
        final int length = datagram.position();
        data.wrap(datagram);
        setup.wrap(datagram);
        if (isValidFrame(data, length)) {
            switch (data.headerType()) {
                case HeaderFlyweight.HDR_TYPE_DATA, HeaderFlyweight.HDR_TYPE_PAD ->
                    onDataPacket(data, data, length, source, 0);
                case HeaderFlyweight.HDR_TYPE_SETUP -> onSetupMessage(setup, setup, length, source, 0);
                default -> {}
            }
        }
    }

    @Override
    public int onDataPacket(
            final DataHeaderFlyweight header,
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress source,
            final int transportIndex) {
        if (owner.overtaken().tryDivert(header, buffer, length)) {
            owner.waiter().signal();
            return length;
        }
        return super.onDataPacket(header, buffer, length, source, transportIndex);
    }
}

package io.gossip.transport.aeron.driver;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import java.net.InetSocketAddress;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/** A node's receive socket in an embedded driver. It diverts overtaken packets, and a node that invokes the driver sleeps on it. */
final class ReceiveEndpoint extends ReceiveChannelEndpoint {
    private final ChannelOwner owner;
    private final boolean isInvoked;

    ReceiveEndpoint(
            final UdpChannel channel,
            final DataPacketDispatcher dispatcher,
            final AtomicCounter status,
            final MediaDriver.Context context,
            final ChannelOwner owner) {
        super(channel, dispatcher, status, context);
        this.owner = owner;
        isInvoked = context.threadingMode() == ThreadingMode.INVOKER;
    }

    @Override
    public void openDatagramChannel(final AtomicCounter statusIndicator) {
        super.openDatagramChannel(statusIndicator);
        if (isInvoked) {
            owner.waiter().watchDriverSocket(receiveDatagramChannel());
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

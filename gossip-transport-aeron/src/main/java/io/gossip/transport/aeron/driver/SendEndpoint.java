package io.gossip.transport.aeron.driver;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.NakFlyweight;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A send socket of an embedded driver. It drops surplus heartbeats and NAKs, and unlike Aeron's own it is not connected. A receiver that
 * is bound to the wildcard address may send its status messages from any address of its host, and a connected socket would drop them.
 */
final class SendEndpoint extends SendChannelEndpoint {
    private final HeartbeatFilter filter = new HeartbeatFilter();
    private final RetransmitBackoff backoff = new RetransmitBackoff();
    private final NanoClock clock;
    private final boolean isUnicast;

    SendEndpoint(final UdpChannel channel, final AtomicCounter status, final MediaDriver.Context context) {
        super(channel, status, context);
        clock = context.senderCachedNanoClock();
        isUnicast = connectAddress != null && !channel.isMulticast();
    }

    @Override
    public void openDatagramChannel(final AtomicCounter statusIndicator) {
        final InetSocketAddress destination = connectAddress;
        // Aeron connects the socket only if this field is set.
        connectAddress = isUnicast ? null : destination;
        try {
            super.openDatagramChannel(statusIndicator);
        } finally {
            connectAddress = destination;
        }
    }

    @Override
    public int send(final ByteBuffer frame) {
        if (!filter.shouldSend(frame, clock.nanoTime())) {
            return frame.remaining();
        }
        return isUnicast ? send(frame, connectAddress) : super.send(frame);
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

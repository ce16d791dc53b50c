package io.gossip.transport.aeron;

import io.aeron.Aeron;
import io.aeron.Subscription;
import io.aeron.exceptions.AeronException;
import io.aeron.status.ChannelEndpointStatus;
import io.gossip.spi.Lane;
import io.gossip.spi.address.IpLiteral;
import io.gossip.transport.aeron.driver.ChannelOwner;
import io.gossip.transport.aeron.driver.DriverConnection;
import io.gossip.transport.aeron.driver.OvertakenFrames;
import io.gossip.transport.aeron.message.MessageDescriptor;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Where this node listens: for each lane a subscription behind one socket of the driver, and one in the driver's memory for
 * those who share it. The tag of the socket's channel is this client's own, so that a driver that others use as well refuses an
 * address that one of them has, instead of letting both have it. Driving thread only.
 */
final class AeronEndpoint {
    /** Between two attempts: after a close, the driver takes a moment to let go of the socket. */
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final String MEMORY = "aeron:ipc?alias=" + Route.ALIAS;

    /** Streams in the driver's memory are everybody's: above what people choose. */
    private static final int MEMORY_STREAMS = 0x4000_0000;

    private final DriverConnection connection;
    private final Aeron aeron;
    private final NodeResources node;
    private final InetSocketAddress bind;
    private final EndpointStream packets;
    private final EndpointStream messages;
    private final EndpointStream nearPackets;
    private final EndpointStream nearMessages;
    private final List<EndpointStream> all;
    private final OvertakenFrames overtaken;
    /** The UDP channel of the current attempt, without the parameters of a lane. Null between attempts. */
    private String channel;

    private RuntimeException failure;
    private long nextNs;
    private int port;

    /** @param bind port 0 for any free one */
    AeronEndpoint(final DriverConnection connection, final InetSocketAddress bind, final NodeResources node) {
        this.connection = connection;
        this.aeron = connection.aeron();
        this.node = node;
        this.bind = bind;
        this.port = bind.getPort();
        this.packets = overNetwork(node.packets());
        this.messages = overNetwork(node.messages());
        this.nearPackets = overMemory(node.packets());
        this.nearMessages = overMemory(node.messages());
        this.overtaken = new OvertakenFrames(
                node.packets().traits().streamId(),
                MessageDescriptor.MAX_HEADER_LENGTH + node.config().maxPacketLength());
        this.all = List.of(this.packets, this.messages, nearPackets, nearMessages);
    }

    private EndpointStream overNetwork(final IncomingLane lane) {
        final LaneTraits traits = lane.traits();
        return new EndpointStream(
                lane, () -> channel + traits.channelOption() + traits.channelSuffix(), traits.streamId());
    }

    /** Numbers that the driver gives out once. */
    private EndpointStream overMemory(final IncomingLane lane) {
        final int number = (int) aeron.nextCorrelationId() & (MEMORY_STREAMS - 1);
        return new EndpointStream(lane, () -> MEMORY, MEMORY_STREAMS | number);
    }

    /** @return an address with a port, as Aeron spells it */
    static String text(final InetSocketAddress address, final int port) {
        final String host = IpLiteral.format(address.getAddress());
        return (address.getAddress() instanceof Inet6Address ? "[" + host + "]" : host) + ":" + port;
    }

    /** @return where it listens; the port may be 0 */
    InetSocketAddress bind() {
        return bind;
    }

    boolean isReady() {
        return packets.isReady() && messages.isReady() && nearPackets.isReady() && nearMessages.isReady();
    }

    /** @return why the last attempt failed, or null */
    RuntimeException failureOrNull() {
        return failure;
    }

    /** @return the real one, once it is ready */
    int port() {
        return port;
    }

    /** @return what comes over the network, once it is ready */
    Subscription ofNetwork(final Lane lane) {
        return (lane == Lane.BEST_EFFORT ? packets : messages).subscription();
    }

    /** Returns the packets from the network that have bypassed their subscription. */
    OvertakenFrames overtaken() {
        return overtaken;
    }

    /** @return what comes from those who share the driver, once it is ready */
    Subscription ofMemory(final Lane lane) {
        return (lane == Lane.BEST_EFFORT ? nearPackets : nearMessages).subscription();
    }

    /** @return the stream of those who share the driver */
    int memoryStreamId(final Lane lane) {
        return (lane == Lane.BEST_EFFORT ? nearPackets : nearMessages).streamId();
    }

    /** Goes on with taking the endpoint, until that is done. */
    void work(final long nowNs) {
        if (isReady() || nowNs < nextNs) {
            return;
        }
        try {
            if (channel == null) {
                // Before 1.49, a driver keeps an endpoint that it could not bind, and would find it again by its tag.
                channel = "aeron:udp?endpoint=" + text(bind, bind.getPort()) + "|tags="
                        + connection.newChannelTag(new ChannelOwner(node.waiter(), overtaken));
            }
            if (!packets.subscribe(aeron) || !isBound()) {
                return;
            }
            // One after the other: the second one is to find the socket of the first.
            int taken = 0;
            while (taken < all.size() && all.get(taken).subscribe(aeron)) {
                taken++;
            }
        } catch (final RuntimeException e) {
            onRefused(e);
            failure = e;
            nextNs = nowNs + RETRY_NS;
            close();
        }
    }

    /**
     * Returns whether the driver has bound the socket, and records its port. Before 1.49, a driver confirms a subscription before it
     * binds, and reports a failure only in the status of the channel.
     */
    private boolean isBound() {
        if (packets.subscription().channelStatus() == ChannelEndpointStatus.ERRORED) {
            throw new AeronException("the media driver could not open the socket, channel=" + channel);
        }
        final List<String> addresses = packets.subscription().localSocketAddresses();
        if (addresses.isEmpty()) {
            return false;
        }
        port = Integer.parseInt(addresses.get(0).substring(addresses.get(0).lastIndexOf(':') + 1));
        return true;
    }

    /** While the transport is being opened, the caller gets the cause as an exception instead. */
    private void onRefused(final RuntimeException cause) {
        if (node.counters().value(AeronCounter.DRIVERS_LOST) > 0) {
            node.errors().onError(AeronCounter.BIND_FAILURES, "cannot listen again after a reconnect", cause);
        } else {
            node.counters().increment(AeronCounter.BIND_FAILURES);
        }
    }

    /** Returns whether any peer currently publishes to this node over the network. */
    boolean hasNetworkImages() {
        return isReady()
                && packets.subscription().imageCount() + messages.subscription().imageCount() > 0;
    }

    /** Removes the subscriptions. */
    void close() {
        channel = null;
        for (final EndpointStream stream : all) {
            try {
                stream.reset(aeron);
            } catch (final RuntimeException e) {
                node.errors().onDriverError(e);
            }
        }
    }
}

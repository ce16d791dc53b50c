package io.gossip.transport.udp;

import io.gossip.NodeAddress;
import io.gossip.core.net.address.AddressResolver;
import io.gossip.core.net.address.AddressResolver.ResolverTimes;
import io.gossip.core.net.address.LinkLocalZones;
import io.gossip.core.net.address.Resolution;
import io.gossip.core.net.tcp.OpenSockets;
import io.gossip.core.net.tcp.PeerWatcher;
import io.gossip.core.net.tcp.ReadyListener;
import io.gossip.core.net.tcp.SocketEvent;
import io.gossip.spi.Lane;
import io.gossip.spi.PacketHandler;
import io.gossip.spi.SignHandler;
import io.gossip.spi.Transport;
import io.gossip.spi.address.NameService;
import io.gossip.transport.udp.frame.FrameDescriptor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;

/**
 * Both lanes, their selector and their timers: all that an open transport holds. {@link #wakeup} and {@link #close} belong
 * to any thread, all else to the driving one.
 *
 * <p>The selector's own wakeup is not enough: every poll selects without waiting, and would swallow it. So there is a flag
 * as well, raised before the selector is told and lowered only by {@link #await}. The selector is told only while somebody waits, or is
 * about to: that takes a system call here and another one there. Whoever waits says so before it looks at the flag, so one of the two sees
 * the other.
 */
final class UdpLanes implements Transport {
    /** A deadline that does not come. */
    static final long NEVER = Long.MAX_VALUE;

    private static final int DESTINATIONS_REMEMBERED = 16_384;
    private static final long NANOS_PER_MS = 1_000_000;

    /** Who polls again without waiting looks after connections in one poll of so many: a look costs as much as a packet. */
    private static final int POLLS_PER_LOOK = 4;

    private final UdpTransportConfig config;
    private volatile NodeAddress localAddress;
    private final NodeAddress boundAddress;
    private final OpenSockets sockets;
    private final DatagramLane packets;
    private final OutgoingConnections outgoing;
    private final IncomingConnections incoming;
    private final PeerWatcher signs;
    private final AddressResolver resolver;
    private final UdpCounters counters;
    private final LongSupplier clock;
    private final List<SelectionKey> ready = new ArrayList<>();
    private volatile boolean isWakeupPending;
    private volatile boolean isWaiting;
    private boolean isReliableFirst;
    /** Whether {@link #ready} is news of the last wait. */
    private boolean isSelected;

    private int pollsUntilLook;

    /**
     * @param bound the sockets, taken over
     * @param counters where all is counted
     * @param outside what the transport lives in
     * @throws IOException when the sockets cannot be watched; they are left to the caller
     */
    UdpLanes(
            final UdpTransportConfig config,
            final BoundSockets bound,
            final UdpCounters counters,
            final Outside outside)
            throws IOException {
        this.config = config;
        this.localAddress = bound.advertised(config);
        this.boundAddress = bound.address();
        this.counters = counters;
        this.clock = outside.clock();
        final ResolverTimes times = new ResolverTimes(
                clock,
                config.resolveTtl().toNanos(),
                config.resolveNegativeTtl().toNanos(),
                DESTINATIONS_REMEMBERED);
        final LinkLocalZones zones = new LinkLocalZones(bound.host());
        this.resolver = new AddressResolver(outside.names(), bound.family(), zones, times, this::onResolveFailure);
        this.sockets = OpenSockets.create(this::onSocketEvent);
        try {
            this.packets = new DatagramLane(bound.packets(), sockets, counters, config.maxPacketLength(), zones);
            final ReliableParts outwards = ReliableParts.of(config.reliable(), sockets, counters);
            this.outgoing = new OutgoingConnections(outwards, bound.protocolFamily(), bound.outgoingOrNull());
            final ByteBuffer preamble =
                    FrameDescriptor.putPreamble(ByteBuffer.allocate(FrameDescriptor.PREAMBLE_LENGTH));
            this.signs = new PeerWatcher(sockets, resolver, bound.host(), preamble.flip());
            this.incoming =
                    new IncomingConnections(ReliableParts.of(config.reliable(), sockets, counters), bound.server());
            sockets.registerOrNull(bound.packets(), SelectionKey.OP_READ, packets);
            incoming.begin(sockets.registerOrNull(bound.server(), SelectionKey.OP_ACCEPT, incoming));
        } catch (final IOException | RuntimeException | Error e) {
            // Direct memory may have run out.
            sockets.close();
            throw e;
        }
    }

    private void onSocketEvent(final SocketEvent event) {
        counters.increment(
                switch (event) {
                    case OPENED -> UdpCounter.CONNECTIONS_OPENED;
                    case CLOSED -> UdpCounter.CONNECTIONS_CLOSED;
                    case FAILED -> UdpCounter.CONNECTIONS_FAILED;
                    case CLOSE_FAILED -> UdpCounter.CLOSE_ERRORS;
                });
    }

    /** Any thread. */
    private void onResolveFailure() {
        counters.increment(UdpCounter.RESOLVE_FAILURES);
    }

    /**
     * What differs between a test and the world.
     *
     * @param clock monotonic nanoseconds that begin near 0, so that no sum of times overflows
     * @param names asked about hosts that are no literals
     */
    record Outside(LongSupplier clock, NameService names) {}

    @Override
    public NodeAddress localAddress() {
        return localAddress;
    }

    @Override
    public void moveTo(final NodeAddress address) {
        localAddress = address;
    }

    @Override
    public NodeAddress boundAddress() {
        return boundAddress;
    }

    @Override
    public int maxPacketLength() {
        return config.maxPacketLength();
    }

    @Override
    public int maxReliableLength() {
        return config.reliable().maxLength();
    }

    @Override
    public int send(
            final Lane lane,
            final NodeAddress destination,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        if (length > (lane == Lane.BEST_EFFORT ? maxPacketLength() : maxReliableLength())) {
            return TOO_LONG;
        }
        if (destination.port() == 0) {
            counters.increment(UdpCounter.SENDS_UNRESOLVED);
            return UNREACHABLE;
        }
        final Resolution resolution = resolver.resolve(destination);
        final InetSocketAddress address = resolution.address();
        if (address == null) {
            counters.increment(UdpCounter.SENDS_UNRESOLVED);
            return resolution.isFailed() ? UNREACHABLE : BACK_PRESSURED;
        }
        if (lane == Lane.BEST_EFFORT) {
            return packets.send(address, buffer, offset, length);
        }
        buffer.boundsCheck(offset, length);
        try {
            return outgoing.send(destination, address, buffer, offset, length, clock.getAsLong());
        } catch (final CancelledKeyException e) {
            return ifClosed(e, CLOSED);
        }
    }

    @Override
    public List<NodeAddress> addressesOf(final NodeAddress destination) {
        return resolver.resolve(destination).addresses();
    }

    @Override
    public boolean isElsewhere(final NodeAddress destination, final NodeAddress source) {
        return resolver.isElsewhere(destination, source);
    }

    @Override
    public void redirect(final NodeAddress destination, final NodeAddress source) {
        resolver.redirect(destination, source);
    }

    @Override
    public void reconnect(final NodeAddress destination) {
        outgoing.reconnect(destination, clock.getAsLong());
    }

    @Override
    public List<NodeAddress> pollOversizedSources() {
        return packets.oversizedSources.poll();
    }

    @Override
    public void onSilence(final NodeAddress destination) {
        resolver.onSilence(destination);
    }

    /** {@inheritDoc} By TCP, on connections of their own. */
    @Override
    public void watch(final Set<NodeAddress> destinations) {
        signs.watch(destinations, clock.getAsLong());
    }

    @Override
    public void knock(final NodeAddress destination) {
        try {
            signs.probe(destination, clock.getAsLong());
        } catch (final CancelledKeyException e) {
            ifClosed(e, 0);
        }
    }

    @Override
    public void pollSigns(final SignHandler handler) {
        signs.poll(handler);
    }

    @Override
    public int poll(final PacketHandler handler, final int limit) {
        final long nowNs;
        try {
            lookAround();
            // Not before: what is ready may have come meanwhile.
            nowNs = clock.getAsLong();
            work(nowNs);
        } catch (final CancelledKeyException | ClosedSelectorException e) {
            return ifClosed(e, 0);
        }
        // In turn, so that a flood on one lane does not silence the other.
        isReliableFirst = !isReliableFirst;
        if (isReliableFirst) {
            final int polled = incoming.poll(handler, limit, nowNs);
            return polled + packets.poll(handler, limit - polled);
        }
        final int polled = packets.poll(handler, limit);
        return polled + incoming.poll(handler, limit - polled, nowNs);
    }

    /** Collects what is ready, if that was not done lately. */
    private void lookAround() {
        if (!isSelected) {
            pollsUntilLook--;
            if (pollsUntilLook <= 0) {
                select(0);
                pollsUntilLook = POLLS_PER_LOOK;
            }
        }
    }

    /** Moves connections along, without waiting. Calls no handler. */
    private void work(final long nowNs) {
        packets.beginLook(isSelected);
        isSelected = false;
        for (int i = 0; i < ready.size(); i++) {
            final SelectionKey key = ready.get(i);
            // One before it may have ended this one.
            if (key.isValid()) {
                ((ReadyListener) key.attachment()).onReady(key.readyOps(), nowNs);
            }
        }
        ready.clear();
        outgoing.runTimers(nowNs);
        incoming.runTimers(nowNs);
        signs.runTimers(nowNs);
    }

    /** Collects what is ready. */
    private void select(final long timeoutMs) {
        ready.clear();
        try {
            sockets.select(ready, timeoutMs);
        } catch (final IOException e) {
            counters.increment(UdpCounter.SELECT_ERRORS);
        }
    }

    /** A close from another thread shows here as keys and selectors that are gone; nothing else may. */
    private int ifClosed(final RuntimeException cause, final int result) {
        if (!sockets.isClosed()) {
            throw cause;
        }
        return result;
    }

    @Override
    public void await(final long timeoutNs) {
        if (timeoutNs <= 0 || incoming.isReady()) {
            return;
        }
        final long ownNs = Math.min(signs.deadlineNs(), Math.min(outgoing.deadlineNs(), incoming.deadlineNs()));
        final long waitNs = ownNs == NEVER ? timeoutNs : Math.min(timeoutNs, ownNs - clock.getAsLong());
        if (waitNs <= 0) {
            return;
        }
        isWaiting = true;
        try {
            if (isWakeupPending) {
                return;
            }
            // Rounded up: rounded down, the last millisecond before a deadline would be spent spinning. What is ready
            // is left to the poll that follows.
            select(1 + (waitNs - 1) / NANOS_PER_MS);
            isSelected = true;
        } catch (final ClosedSelectorException e) {
            ifClosed(e, 0);
        } finally {
            isWaiting = false;
            isWakeupPending = false;
        }
    }

    @Override
    public void wakeup() {
        isWakeupPending = true;
        // Whoever else has raised the flag may not have got to this yet.
        if (isWaiting) {
            sockets.wakeup();
        }
    }

    @Override
    public void close() {
        resolver.close();
        sockets.close();
    }
}

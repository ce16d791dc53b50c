package io.gossip.sim.network;

import io.gossip.LifecycleException;
import io.gossip.NodeAddress;
import io.gossip.sim.time.VirtualTime;
import io.gossip.spi.Arguments;
import io.gossip.spi.Lane;
import io.gossip.spi.PacketHandler;
import io.gossip.spi.SignHandler;
import io.gossip.spi.Transport;
import io.gossip.spi.annotation.Internal;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.agrona.DirectBuffer;

/**
 * One life at one address of a {@link VirtualNetwork}. {@link #await} returns at once: in virtual time nobody waits, the
 * network calls instead. Unlike other transports it belongs, all of it, to the simulation's one thread.
 */
public final class VirtualTransport implements Transport {
    private static final Runnable NOBODY = () -> {};
    /** As over UDP: more are not asked. */
    private static final int MAX_KNOCKS = 64;

    private final VirtualNetwork network;
    private final VirtualTime time;
    private Host host;
    private NodeAddress advertised;
    private final ArrayDeque<Flight> inbox = new ArrayDeque<>();
    private final ArrayDeque<Sign> signs = new ArrayDeque<>();
    private Map<NodeAddress, Kernels.Watch> watches = new LinkedHashMap<>();
    private final Runnable wakeupEvent = this::onWakeup;
    private Runnable ready = NOBODY;
    private int packetsWaiting;
    /** Ports that are being asked over shared links. */
    private int knocks;

    private boolean isWakeupDue;
    private boolean isClosed;
    private boolean isShut;

    /** See {@link SignHandler}. */
    enum SignKind {
        ACCEPTED,
        ENDED,
        REFUSED
    }

    private record Sign(SignKind kind, NodeAddress address, long roundTripNs) {}

    VirtualTransport(final VirtualNetwork network, final VirtualTime time, final Host host) {
        this.network = network;
        this.time = time;
        this.host = host;
        this.advertised = host.address;
    }

    /**
     * Sets what is called when there is something to poll.
     *
     * @param callback called when a packet can be polled and after {@link #wakeup}; never from within a call to this
     *     transport, always as an event of virtual time
     */
    public void onReady(final Runnable callback) {
        ready = Arguments.notNull(callback, "callback");
    }

    /** {@return whether something can be polled} */
    public boolean isReadable() {
        return !inbox.isEmpty() && !host.isBlocked;
    }

    /** Frees the address until {@link #reopen}; what has not been polled is lost. {@link #wakeup} goes on to work. */
    public void shut() {
        if (!isClosed && !isShut) {
            isShut = true;
            network.onClosed(this);
            drop();
        }
    }

    /**
     * Undoes {@link #shut}, if need be.
     *
     * @throws LifecycleException when another is open at the address, or it was closed for good
     */
    public void reopen() {
        if (isClosed) {
            throw new LifecycleException("transport is closed, address=" + host.address);
        }
        if (isShut) {
            network.reopen(this);
            isShut = false;
        }
    }

    /** {@return whether it neither sends nor receives at present} */
    public boolean isShut() {
        return isShut || isClosed;
    }

    /** {@return whether it was closed} */
    public boolean isClosed() {
        return isClosed;
    }

    /**
     * Gives the machine another address. The old one becomes unreachable, and no peer sees a connection close. The transport advertises the old
     * address until {@link #moveTo}.
     *
     * @hidden
     */
    @Internal
    public void renumber(final NodeAddress address) {
        host = network.move(this, address);
    }

    @Override
    public void moveTo(final NodeAddress address) {
        advertised = Arguments.notNull(address, "address");
    }

    @Override
    public NodeAddress localAddress() {
        return advertised;
    }

    @Override
    public void reconnect(final NodeAddress destination) {
        if (!isShut()) {
            network.reconnect(host, Arguments.notNull(destination, "destination"));
        }
    }

    @Override
    public int maxPacketLength() {
        return network.limits().maxPacketLength();
    }

    @Override
    public int maxReliableLength() {
        return network.limits().maxReliableLength();
    }

    @Override
    public int send(
            final Lane lane,
            final NodeAddress destination,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        Arguments.notNull(lane, "lane");
        Arguments.notNull(destination, "destination");
        Arguments.notNull(buffer, "buffer");
        return isShut() ? CLOSED : network.send(this, lane, destination, buffer, offset, length);
    }

    @Override
    public int poll(final PacketHandler handler, final int limit) {
        Arguments.notNull(handler, "handler");
        int polled = 0;
        // A handler may close this transport, and with it empty the inbox.
        for (; polled < limit && isReadable(); polled++) {
            final Flight flight = inbox.poll();
            countOut(flight);
            try {
                flight.handOver(handler);
            } finally {
                network.recycle(flight);
            }
        }
        return polled;
    }

    @Override
    public void watch(final Set<NodeAddress> destinations) {
        final Map<NodeAddress, Kernels.Watch> next = new LinkedHashMap<>();
        for (final NodeAddress destination : Arguments.notNull(destinations, "destinations")) {
            final Kernels.Watch present = watches.get(destination);
            next.put(
                    destination,
                    present != null || isShut() ? present : network.kernels().watchOrNull(this, destination));
        }
        watches = next;
    }

    Kernels.Watch watchAtOrNull(final NodeAddress address) {
        return watches.get(address);
    }

    /** @return whether it is still wanted */
    boolean holds(final Kernels.Watch watch, final NodeAddress address) {
        return watches.get(address) == watch;
    }

    @Override
    public void knock(final NodeAddress destination) {
        Arguments.notNull(destination, "destination");
        if (!isShut()) {
            network.kernels().knock(this, destination);
        }
    }

    /** @return whether one more port may be asked; {@link #endKnock} must follow */
    boolean tryBeginKnock() {
        final boolean isAllowed = knocks < MAX_KNOCKS;
        knocks += isAllowed ? 1 : 0;
        return isAllowed;
    }

    void endKnock() {
        knocks--;
    }

    void putSign(final SignKind kind, final NodeAddress address, final long roundTripNs) {
        signs.add(new Sign(kind, address, roundTripNs));
        notifyReady();
    }

    @Override
    public void pollSigns(final SignHandler handler) {
        Arguments.notNull(handler, "handler");
        while (!signs.isEmpty() && !host.isBlocked) {
            final Sign sign = signs.poll();
            switch (sign.kind()) {
                case ACCEPTED -> handler.onAccepted(sign.address(), sign.roundTripNs());
                case ENDED -> handler.onEnded(sign.address());
                case REFUSED -> handler.onRefused(sign.address());
            }
        }
    }

    @Override
    public void await(final long timeoutNs) {
        // Waiting would stop the only thread there is.
    }

    @Override
    public void wakeup() {
        if (!isClosed && !isWakeupDue) {
            isWakeupDue = true;
            time.schedule(time.nowNs(), wakeupEvent);
        }
    }

    /** Frees the address; what has not been polled is lost. */
    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            if (!isShut) {
                network.onClosed(this);
            }
            drop();
            // A connection or a timer may know this transport for long, but not who used it.
            ready = NOBODY;
        }
    }

    private void drop() {
        watches.clear();
        signs.clear();
        while (!inbox.isEmpty()) {
            final Flight flight = inbox.poll();
            countOut(flight);
            network.recycle(flight);
        }
    }

    Host host() {
        return host;
    }

    /** @return false when the socket buffer is full; the reliable lane is bounded by its window instead */
    boolean tryPut(final Flight flight) {
        final int room =
                host.socketBufferPackets == 0 ? network.limits().socketBufferPackets() : host.socketBufferPackets;
        if (flight.lane == Lane.BEST_EFFORT && packetsWaiting >= room) {
            return false;
        }
        if (flight.lane == Lane.BEST_EFFORT) {
            packetsWaiting++;
        }
        inbox.add(flight);
        return true;
    }

    void notifyReady() {
        if (!host.isBlocked) {
            ready.run();
        }
    }

    private void countOut(final Flight flight) {
        if (flight.lane == Lane.BEST_EFFORT) {
            packetsWaiting--;
        }
    }

    private void onWakeup() {
        isWakeupDue = false;
        if (!isClosed) {
            ready.run();
        }
    }
}

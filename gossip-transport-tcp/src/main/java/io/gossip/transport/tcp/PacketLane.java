package io.gossip.transport.tcp;

import io.gossip.NodeAddress;
import io.gossip.core.net.address.AddressResolver;
import io.gossip.core.net.stream.ConnectionParts;
import io.gossip.core.net.stream.ListenSocket;
import io.gossip.core.net.stream.OutgoingConnection;
import io.gossip.core.net.stream.SocketCounter;
import io.gossip.core.net.stream.SocketTransport;
import io.gossip.spi.NioBuffer;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;

/**
 * The outgoing connections of the best-effort lane. It keeps one open to each member, because a probe that had to open a connection, and its
 * ack another one, would take five round trips instead of one.
 */
final class PacketLane extends OutgoingLane {
    /** The mean pause before an open connection that has ended is replaced, and between attempts that packets cause. */
    private static final long SHORT_PAUSE_NS = 20_000_000L;

    /** The mean pause after a failed attempt, unless a packet needs the connection sooner. */
    private static final long LONG_PAUSE_NS = 1_000_000_000L;

    /** Keeps a poll short when hundreds of members become known at once. */
    private static final int OPENS_PER_POLL = 16;

    /** The memory for the bursts that all connections queue together. */
    static final int BURST_MEMORY_LENGTH = 4 << 20;

    final AddressResolver resolver;
    private final LongSupplier clock;
    private final NioBuffer frame = NioBuffer.allocate(PacketConnection.PREFIX_LENGTH + TcpOptions.MAX_PACKET_LENGTH);
    private final Map<NodeAddress, Long> pausedUntilNs = new HashMap<>();
    /** The members whose last connection has failed to open, or has timed out. */
    private final Set<NodeAddress> failed = new HashSet<>();

    private final ArrayDeque<NodeAddress> unconnected = new ArrayDeque<>();
    /** When to search for members without a connection. */
    private long scanNs = SocketTransport.NEVER;

    PacketLane(
            final ConnectionParts parts,
            final ListenSocket server,
            final int maxConnections,
            final Peers peers,
            final AddressResolver resolver,
            final LongSupplier clock) {
        super(parts, server, maxConnections, peers);
        this.resolver = resolver;
        this.clock = clock;
    }

    @Override
    protected OutgoingConnection create(
            final NodeAddress destination, final InetSocketAddress address, final SocketChannel channel) {
        return new PacketConnection(this, destination, address, channel, peers, frame);
    }

    long nowNs() {
        return clock.getAsLong();
    }

    void onMembersChanged() {
        pausedUntilNs.keySet().retainAll(peers.members);
        failed.retainAll(peers.members);
        scanNs = 0;
    }

    /**
     * Returns the connection to a member if the member or a proxy has accepted it. After a failure it returns null until a greeting has
     * come back, because the ports of a proxy and of a frozen process accept every attempt.
     */
    OutgoingConnection acceptedOrNull(final NodeAddress member) {
        return connections.get(member) instanceof PacketConnection connection
                        && connection.isAccepted()
                        && !failed.contains(member)
                ? connection
                : null;
    }

    /** Returns the connection to a destination if it is open. */
    PacketConnection establishedOrNull(final NodeAddress destination) {
        return connections.get(destination) instanceof PacketConnection connection && connection.isOpen()
                ? connection
                : null;
    }

    /** Returns whether a queue may grow. Each connection may also keep a small buffer, which does not count. */
    boolean hasBurstMemory() {
        return parts.memory().used()
                < BURST_MEMORY_LENGTH + (long) connections.size() * PacketConnection.MAX_HELD_LENGTH;
    }

    void onOpened(final NodeAddress destination) {
        failed.remove(destination);
    }

    @Override
    protected boolean makeRoom(final NodeAddress destination, final long nowNs) {
        return nowNs >= pausedUntilNs.getOrDefault(destination, nowNs) && super.makeRoom(destination, nowNs);
    }

    @Override
    public void end(final OutgoingConnection connection, final SocketCounter reasonOrNull) {
        super.end(connection, reasonOrNull);
        if (peers.isMember(connection.destination())) {
            if (!connection.isOpen()) {
                pausedUntilNs.put(connection.destination(), clock.getAsLong() + jitter(SHORT_PAUSE_NS));
            }
            if (!connection.isOpen() || reasonOrNull == SocketCounter.CONNECTIONS_TIMED_OUT) {
                failed.add(connection.destination());
            }
            scanAfter(connection.isOpen() ? SHORT_PAUSE_NS : LONG_PAUSE_NS);
        }
    }

    private void scanAfter(final long pauseNs) {
        scanNs = Math.min(scanNs, clock.getAsLong() + jitter(pauseNs));
    }

    /** Spreads the attempts of the nodes that have lost their connections at the same moment. */
    private static long jitter(final long meanNs) {
        return meanNs / 2 + ThreadLocalRandom.current().nextLong(meanNs);
    }

    @Override
    public long deadlineNs() {
        return unconnected.isEmpty() ? Math.min(scanNs, super.deadlineNs()) : 0;
    }

    @Override
    public void runTimers(final long nowNs) {
        super.runTimers(nowNs);
        if (nowNs >= scanNs && unconnected.isEmpty()) {
            scanNs = SocketTransport.NEVER;
            for (final NodeAddress member : peers.members) {
                if (!connections.containsKey(member)) {
                    unconnected.add(member);
                }
            }
        }
        for (int i = 0; i < OPENS_PER_POLL && !unconnected.isEmpty(); i++) {
            final NodeAddress member = unconnected.remove();
            if (peers.isMember(member) && !connections.containsKey(member) && !tryOpen(member, nowNs)) {
                scanAfter(LONG_PAUSE_NS);
            }
        }
    }

    private boolean tryOpen(final NodeAddress member, final long nowNs) {
        final InetSocketAddress address =
                member.port() == 0 ? null : resolver.resolve(member).address();
        return address != null && makeRoom(member, nowNs) && openOrNull(member, address, nowNs) != null;
    }
}

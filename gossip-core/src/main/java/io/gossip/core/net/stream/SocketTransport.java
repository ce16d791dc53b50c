package io.gossip.core.net.stream;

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
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;

/**
 * A transport whose sockets share one selector. It resolves destinations, watches peers and runs the selector; a subclass adds the lanes.
 * Any thread may call {@link #wakeup} and {@link #close}.
 *
 * <p>A poll selects without waiting, and would consume the selector's own wake-up. A wake-up therefore also sets a flag, which only {@link
 * #await} clears. The selector is signalled only while a thread waits or is about to, because that costs two system calls. The waiting
 * thread announces itself before it reads the flag, so at least one of the two threads sees the other.
 */
public abstract class SocketTransport implements Transport {
    /** A deadline that is never reached. */
    public static final long NEVER = Long.MAX_VALUE;

    private static final int DESTINATIONS_REMEMBERED = 16_384;
    private static final long NANOS_PER_MS = 1_000_000;

    protected final OpenSockets sockets;
    protected final LinkLocalZones zones;
    protected final AddressResolver resolver;
    protected final PeerWatcher watcher;
    protected final LongSupplier clock;
    private final SocketCounters counters;
    private final NodeAddress boundAddress;
    private final List<SelectionKey> ready = new ArrayList<>();
    private volatile NodeAddress localAddress;
    private volatile boolean isWakeupPending;
    private volatile boolean isWaiting;
    /** Whether {@link #ready} holds the result of the last wait. */
    private boolean isSelected;

    /**
     * The clock and the name service, which tests replace.
     *
     * @param clock monotonic nanoseconds that begin near 0, so that no sum of times overflows
     * @param names resolves the hosts that are not IP literals
     */
    public record Outside(LongSupplier clock, NameService names) {
        /** Returns those of this machine. */
        public static Outside ofSystem() {
            final Machine machine = new Machine(System.nanoTime());
            return new Outside(machine, machine);
        }
    }

    private record Machine(long originNs) implements LongSupplier, NameService {
        @Override
        public long getAsLong() {
            return System.nanoTime() - originNs;
        }

        @Override
        public InetAddress[] lookup(final String host) throws UnknownHostException {
            return InetAddress.getAllByName(host);
        }
    }

    /**
     * The settings that do not depend on the lanes.
     *
     * @param advertise the address to give to peers, in which port 0 stands for the bound port
     * @param resolveTtl how long a resolved host name is cached
     * @param resolveNegativeTtl how long a failed name resolution is cached
     * @param watchGreeting the bytes to send on a watched connection once it has been accepted
     */
    public record Settings(
            NodeAddress advertise, Duration resolveTtl, Duration resolveNegativeTtl, ByteBuffer watchGreeting) {}

    /**
     * Opens the selector. A subclass whose constructor fails must close {@link #sockets}.
     *
     * @throws IOException if this process may open no more files
     */
    protected SocketTransport(
            final ListenSocket server, final Settings settings, final SocketCounters counters, final Outside outside)
            throws IOException {
        this.localAddress = server.advertised(settings.advertise());
        this.boundAddress = server.address();
        this.counters = counters;
        this.clock = outside.clock();
        this.zones = new LinkLocalZones(server.host());
        final ResolverTimes times = new ResolverTimes(
                clock,
                settings.resolveTtl().toNanos(),
                settings.resolveNegativeTtl().toNanos(),
                DESTINATIONS_REMEMBERED);
        this.resolver = new AddressResolver(
                outside.names(),
                server.family(),
                zones,
                times,
                () -> counters.increment(SocketCounter.RESOLVE_FAILURES));
        this.sockets = OpenSockets.create(event -> counters.increment(counterOf(event)));
        try {
            this.watcher = new PeerWatcher(sockets, resolver, server.host(), settings.watchGreeting());
        } catch (final RuntimeException | Error e) {
            // Direct memory may have run out.
            sockets.close();
            throw e;
        }
    }

    private static SocketCounter counterOf(final SocketEvent event) {
        return switch (event) {
            case OPENED -> SocketCounter.CONNECTIONS_OPENED;
            case CLOSED -> SocketCounter.CONNECTIONS_CLOSED;
            case FAILED -> SocketCounter.CONNECTIONS_FAILED;
            case CLOSE_FAILED -> SocketCounter.CLOSE_ERRORS;
        };
    }

    /** Sends a packet whose length has been checked to the resolved address of its destination, and returns the code of {@link #send}. */
    protected abstract int transmit(
            Lane lane, NodeAddress destination, InetSocketAddress address, DirectBuffer buffer, int offset, int length);

    /** Begins a poll, and returns whether it selects. It must not if {@code hasWaited}, because the wait has just selected. */
    protected abstract boolean beginPoll(boolean hasWaited);

    /** Runs the timers of the lanes that are due. */
    protected abstract void runTimers(long nowNs);

    /** Delivers at most {@code limit} packets, and returns their number. */
    protected abstract int deliver(PacketHandler handler, int limit, long nowNs);

    /** Returns when the lanes next need a poll although no socket is ready, possibly too early, or {@link #NEVER}. */
    protected abstract long deadlineNs();

    @Override
    public final NodeAddress localAddress() {
        return localAddress;
    }

    @Override
    public void moveTo(final NodeAddress address) {
        localAddress = address;
    }

    @Override
    public final NodeAddress boundAddress() {
        return boundAddress;
    }

    @Override
    public final int send(
            final Lane lane,
            final NodeAddress destination,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        if (length > (lane == Lane.BEST_EFFORT ? maxPacketLength() : maxReliableLength())) {
            return TOO_LONG;
        }
        if (destination.port() == 0) {
            counters.increment(SocketCounter.SENDS_UNRESOLVED);
            return UNREACHABLE;
        }
        final Resolution resolution = resolver.resolve(destination);
        final InetSocketAddress address = resolution.address();
        if (address == null) {
            counters.increment(SocketCounter.SENDS_UNRESOLVED);
            return resolution.isFailed() ? UNREACHABLE : BACK_PRESSURED;
        }
        buffer.boundsCheck(offset, length);
        try {
            return transmit(lane, destination, address, buffer, offset, length);
        } catch (final CancelledKeyException e) {
            return ifClosed(e, CLOSED);
        }
    }

    @Override
    public final List<NodeAddress> addressesOf(final NodeAddress destination) {
        return resolver.resolve(destination).addresses();
    }

    @Override
    public final void onSilence(final NodeAddress destination) {
        resolver.onSilence(destination);
    }

    @Override
    public final void watch(final Set<NodeAddress> destinations) {
        watcher.watch(destinations, clock.getAsLong());
    }

    @Override
    public void knock(final NodeAddress destination) {
        try {
            watcher.probe(destination, clock.getAsLong());
        } catch (final CancelledKeyException e) {
            ifClosed(e, 0);
        }
    }

    @Override
    public final void pollSigns(final SignHandler handler) {
        watcher.poll(handler);
    }

    @Override
    public final int poll(final PacketHandler handler, final int limit) {
        try {
            if (beginPoll(isSelected)) {
                select(0);
            }
            isSelected = false;
            // The clock is read after the select, so that no event is older than its time.
            final long nowNs = clock.getAsLong();
            handleReadyKeys(nowNs);
            runTimers(nowNs);
            watcher.runTimers(nowNs);
            return deliver(handler, limit, nowNs);
        } catch (final CancelledKeyException | ClosedSelectorException e) {
            return ifClosed(e, 0);
        }
    }

    private void handleReadyKeys(final long nowNs) {
        for (int i = 0; i < ready.size(); i++) {
            final SelectionKey key = ready.get(i);
            // An earlier listener may have closed this channel.
            if (key.isValid()) {
                ((ReadyListener) key.attachment()).onReady(key.readyOps(), nowNs);
            }
        }
        ready.clear();
    }

    private void select(final long timeoutMs) {
        ready.clear();
        try {
            sockets.select(ready, timeoutMs);
        } catch (final IOException e) {
            counters.increment(SocketCounter.SELECT_ERRORS);
        }
    }

    /** A close on another thread cancels the keys and closes the selector. With any other cause, the exception is a bug. */
    private int ifClosed(final RuntimeException cause, final int result) {
        if (!sockets.isClosed()) {
            throw cause;
        }
        return result;
    }

    @Override
    public final void await(final long timeoutNs) {
        final long ownNs = Math.min(watcher.deadlineNs(), deadlineNs());
        final long waitNs = ownNs == NEVER ? timeoutNs : Math.min(timeoutNs, ownNs - clock.getAsLong());
        if (waitNs <= 0) {
            return;
        }
        isWaiting = true;
        try {
            if (isWakeupPending) {
                return;
            }
            // Rounded down, the last millisecond before a deadline would be spent spinning.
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
    public final void wakeup() {
        isWakeupPending = true;
        // Also if the flag was set already, because the thread that set it may not have signalled yet.
        if (isWaiting) {
            sockets.wakeup();
        }
    }

    @Override
    public final void close() {
        resolver.close();
        sockets.close();
    }
}

package io.gossip.transport.udp;

import io.gossip.InvalidValueException;
import io.gossip.core.net.stream.ClosedTransport;
import io.gossip.spi.Arguments;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportException;
import io.gossip.spi.TransportLayer;
import java.io.IOException;
import java.util.Map;

/**
 * Real sockets: one UDP socket for the best-effort lane, TCP connections for the reliable one, both on the same port and
 * behind one selector. IPv4, IPv6, or both.
 *
 * <p>Threads: as {@link Transport} says, one drives it; {@link #wakeup}, {@link #close} and {@link #counters} are for
 * any. It has no thread of its own; names are looked up on daemon threads that end with the last lookup.
 *
 * <p>Failures: a destination that is a name, used for the first time, is {@link #BACK_PRESSURED} until it has been looked
 * up, and {@link #UNREACHABLE} when it was not found. On the best-effort lane, UNREACHABLE also is what the operating
 * system refuses to send. On the reliable lane it is a connection refused at once; one that fails later takes the
 * messages queued for it along, which shows in the counters only. The {@code source} of a reliable message is the
 * connection's far end, with a port nobody listens on: no address to reply to.
 *
 * <p>Allocation: none of its own per packet, in either direction, once a peer is known. The JDK allocates 120 bytes for a
 * packet whose sender differs from that of the packet before. A connection, and a message of more than 8 KiB, allocate
 * what they need.
 */
public final class UdpTransport extends TransportLayer {
    private final UdpCounters counters;

    private UdpTransport(final UdpLanes lanes, final UdpCounters counters) {
        super(lanes);
        this.counters = counters;
    }

    /**
     * Opens a transport. Blocks while the bind address is looked up, if it is a name.
     *
     * @param config all settings
     * @return an open transport
     * @throws InvalidValueException when the configuration is null
     * @throws TransportException when the address is in use (for UDP or for TCP), unknown, or not one of this machine
     */
    public static UdpTransport open(final UdpTransportConfig config) {
        return open(config, UdpLanes.Outside.ofSystem());
    }

    static UdpTransport open(final UdpTransportConfig config, final UdpLanes.Outside outside) {
        final BoundSockets bound = BoundSockets.bind(Arguments.notNull(config, "config"));
        final UdpCounters counters = new UdpCounters();
        try {
            return new UdpTransport(new UdpLanes(config, bound, counters, outside), counters);
        } catch (final IOException e) {
            bound.close(e);
            throw new TransportException("cannot open a selector, bind=" + config.bind() + " cause=" + e, e);
        } catch (final RuntimeException | Error e) {
            bound.close(e);
            throw e;
        }
    }

    /** {@return what was sent, received, refused and lost so far; any thread, also after close} */
    public UdpCounters counters() {
        return counters;
    }

    @Override
    public Map<String, Long> countersByLabel() {
        return counters.byLabel();
    }

    /** {@inheritDoc} At return of the first call the port is free again. */
    @Override
    public void close() {
        replace(ClosedTransport.of(this)).close();
    }

    @Override
    public String toString() {
        return "UdpTransport[" + localAddress() + (inner() instanceof ClosedTransport ? ", closed]" : "]");
    }
}

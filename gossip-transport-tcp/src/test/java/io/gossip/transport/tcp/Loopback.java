package io.gossip.transport.tcp;

import static io.gossip.testkit.transport.TransportPeer.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import io.gossip.core.net.stream.SocketCounter;
import io.gossip.core.net.stream.SocketTransport.Outside;
import io.gossip.spi.Lane;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportConfiguration;
import io.gossip.testkit.transport.TransportPeer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Real sockets on the loopback interface, driven by the test's thread. Time passes only when the test advances it. */
final class Loopback implements AfterEachCallback {
    static final NodeAddress ANY = new NodeAddress("127.0.0.1", 0);

    private final AtomicLong nowNs = new AtomicLong();
    private final List<AutoCloseable> opened = new ArrayList<>();
    private final List<Runnable> drivers = new ArrayList<>();

    long nowNs() {
        return nowNs.get();
    }

    /** Moves the clock without driving anything. */
    void jump(final Duration duration) {
        nowNs.addAndGet(duration.toNanos());
    }

    /** Moves the clock, and drives everything once. */
    void advance(final Duration duration) {
        jump(duration);
        drive();
    }

    /** Closes a resource after the test. */
    <T extends AutoCloseable> T own(final T resource) {
        opened.add(resource);
        return resource;
    }

    void addDriver(final Runnable driver) {
        drivers.add(driver);
    }

    /** Opens a transport that the caller drives. Every host name resolves to the loopback address. */
    Transport open(final Optional<NodeAddress> advertise, final Map<String, String> options) {
        final Outside outside = new Outside(nowNs::get, host -> InetAddress.getAllByName(ANY.host()));
        return own(TcpTransport.open(new TransportConfiguration(ANY, advertise, options), outside));
    }

    TransportPeer peer() {
        return peer(Map.of());
    }

    TransportPeer peer(final Map<String, String> options) {
        final TransportPeer peer = new TransportPeer(open(Optional.empty(), options));
        drivers.add(peer::poll);
        return peer;
    }

    void drive() {
        drivers.forEach(Runnable::run);
    }

    /** Drives everything until the condition holds. The clock stands still. */
    void until(final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + TransportPeer.PATIENCE_NS;
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() < deadlineNs, "the condition was not met in time");
            drive();
            LockSupport.parkNanos(50_000);
        }
    }

    /** Sends one packet and waits until it has arrived. */
    TransportPeer.Received deliver(final Lane lane, final TransportPeer from, final TransportPeer to) {
        final int before = to.received().size();
        assertEquals(Transport.SENT, from.send(lane, to, bytes(1, 10)));
        until(() -> to.received().size() > before);
        return to.received().get(before);
    }

    static void setMembers(final TransportPeer peer, final NodeAddress... members) {
        peer.transport().onMembersChanged(() -> Set.of(members));
    }

    static long count(final TransportPeer peer, final SocketCounter counter) {
        return peer.transport().countersByLabel().get(counter.label());
    }

    static InetSocketAddress socketAddress(final NodeAddress address) {
        return new InetSocketAddress(address.host(), address.port());
    }

    @Override
    public void afterEach(final ExtensionContext context) throws Exception {
        for (final AutoCloseable resource : opened) {
            resource.close();
        }
    }
}

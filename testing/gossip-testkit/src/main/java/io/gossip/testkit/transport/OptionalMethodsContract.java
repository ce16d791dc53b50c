package io.gossip.testkit.transport;

import static io.gossip.testkit.transport.TransportPeer.bytes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.NodeAddress;
import io.gossip.spi.Lane;
import io.gossip.spi.SignHandler;
import io.gossip.spi.Transport;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Tests the methods that have a default implementation. Doing nothing is always correct, so connection events are required only of a
 * transport that has reported an accepted connection.
 */
abstract class OptionalMethodsContract extends CloseContract {
    /** The steps after which an event that has not occurred is no longer expected. */
    private static final int QUIET_STEPS = 100;

    private static final long QUIET_STEP_NS = TimeUnit.MILLISECONDS.toNanos(2);

    /** {@return whether to test the methods of {@link Transport} that have a default implementation} Return true if you override any of them. */
    protected boolean testsOptionalMethods() {
        return false;
    }

    /** Returns the first peer of a test, or skips the test. */
    private TransportPeer firstPeer() {
        assumeTrue(testsOptionalMethods(), "override testsOptionalMethods to run this test");
        return peer();
    }

    /** Collects the connection events of one transport. */
    private static final class Events implements SignHandler {
        final List<NodeAddress> accepted = new ArrayList<>();
        final List<NodeAddress> ended = new ArrayList<>();
        final List<NodeAddress> refused = new ArrayList<>();

        @Override
        public void onAccepted(final NodeAddress address) {
            accepted.add(address);
        }

        @Override
        public void onAccepted(final NodeAddress address, final long roundTripNs) {
            assertTrue(roundTripNs >= 0, "the connect time is negative, roundTripNs=" + roundTripNs);
            accepted.add(address);
        }

        @Override
        public void onEnded(final NodeAddress address) {
            ended.add(address);
        }

        @Override
        public void onRefused(final NodeAddress address) {
            refused.add(address);
        }

        void assertAtMostOneAccept(final NodeAddress address) {
            assertEquals(List.of(), ended, "connections reported as ended");
            assertEquals(List.of(), refused, "connections reported as refused");
            assertTrue(
                    accepted.isEmpty() || accepted.equals(List.of(address)),
                    "one connection to " + address + " was reported as " + accepted);
        }
    }

    /** Returns a new peer that has sent a packet to the given one, from which a transport may have to learn its port. */
    private TransportPeer peerKnownTo(final TransportPeer a) {
        final TransportPeer b = peer();
        deliver(Lane.BEST_EFFORT, b, a);
        return b;
    }

    private static void deliver(final Lane lane, final TransportPeer from, final TransportPeer to) {
        TransportPeer.until(() -> from.send(lane, to, bytes(1, 100)) == Transport.SENT, from, to);
        TransportPeer.until(() -> !to.received().isEmpty(), to, from);
        to.received().clear();
    }

    private Events collectEvents(final TransportPeer a, final TransportPeer b) {
        final Events events = new Events();
        for (int i = 0; i < QUIET_STEPS; i++) {
            letTimePass(a.transport(), QUIET_STEP_NS);
            b.poll();
            a.poll();
            a.transport().pollSigns(events);
        }
        return events;
    }

    @Test
    public void shouldReportAKnockAtALivePeerAtMostOnce() {
        final TransportPeer a = firstPeer();
        final TransportPeer b = peerKnownTo(a);

        a.transport().knock(b.address());

        collectEvents(a, b).assertAtMostOneAccept(b.address());
        assertEquals(List.of(), b.received(), "a knock is not a packet");
    }

    @Test
    public void shouldNotReportAKnockAtAClosedPeerAsAccepted() {
        final TransportPeer a = firstPeer();
        final TransportPeer b = peerKnownTo(a);
        b.close();
        collectEvents(a, b);

        a.transport().knock(b.address());

        final Events events = collectEvents(a, b);
        assertEquals(List.of(), events.accepted);
        assertTrue(
                events.refused.isEmpty() || events.refused.equals(List.of(b.address())),
                "one refusal by " + b.address() + " was reported as " + events.refused);
    }

    @Test
    public void shouldReportTheEndOfAWatchedPeerOnceIfItReportedTheConnection() {
        final TransportPeer a = firstPeer();
        final TransportPeer b = peerKnownTo(a);
        final Set<NodeAddress> destinations = new HashSet<>(Set.of(b.address()));
        a.transport().watch(destinations);
        // The transport must not keep the caller's set.
        destinations.clear();
        final Events events = collectEvents(a, b);
        events.assertAtMostOneAccept(b.address());
        if (events.accepted.isEmpty()) {
            return;
        }

        b.close();
        TransportPeer.until(
                () -> {
                    a.transport().pollSigns(events);
                    return !events.ended.isEmpty();
                },
                a);

        events.ended.addAll(collectEvents(a, b).ended);
        assertEquals(List.of(b.address()), events.ended);
    }

    @Test
    public void shouldNotReportTheEndOfAPeerThatIsNoLongerWatched() {
        final TransportPeer a = firstPeer();
        final TransportPeer b = peerKnownTo(a);
        a.transport().watch(Set.of(b.address()));
        collectEvents(a, b);
        a.transport().watch(Set.of());
        collectEvents(a, b);

        b.close();

        assertEquals(List.of(), collectEvents(a, b).ended);
    }

    @Test
    public void shouldDeliverTheNextMessageAfterAReconnect() {
        final TransportPeer a = firstPeer();
        final TransportPeer b = peer();
        deliver(Lane.RELIABLE, a, b);

        a.transport().reconnect(b.address());

        deliver(Lane.RELIABLE, a, b);
    }

    @Test
    public void shouldDeliverFlushedMessagesOnceAndInOrder() {
        final TransportPeer a = firstPeer();
        final TransportPeer b = peer();
        for (int i = 0; i < 3; i++) {
            final byte[] message = bytes(i, 100);
            TransportPeer.until(() -> a.send(Lane.RELIABLE, b, message) == Transport.SENT, a, b);
            a.transport().flush();
            a.transport().flush();
        }

        // A transport that predates this method may transmit only when it is polled.
        TransportPeer.until(() -> b.received().size() >= 3, b, a);

        for (int i = 0; i < 3; i++) {
            assertArrayEquals(bytes(i, 100), b.received().get(i).bytes());
        }
    }

    @Test
    public void shouldNotThrowFromOptionalMethodsBeforeOrAfterClose() {
        final TransportPeer a = firstPeer();
        final TransportPeer b = peer();

        callOptionalMethods(a.transport(), new NodeAddress(b.address().host(), 0));
        callOptionalMethods(a.transport(), b.address());
        deliver(Lane.RELIABLE, a, b);

        a.close();
        callOptionalMethods(a.transport(), b.address());
    }

    private static void callOptionalMethods(final Transport transport, final NodeAddress destination) {
        transport.flush();
        transport.reconnect(destination);
        transport.onSilence(destination);
        transport.watch(Set.of(destination));
        transport.knock(destination);
        transport.pollSigns(new Events());
        assertFalse(transport.addressesOf(destination).isEmpty(), "addressesOf is empty");
        assertFalse(transport.isElsewhere(destination, destination), "an address leads elsewhere than to itself");
        assertTrue(transport.envelopeLength() >= 0, "envelopeLength is negative");
        assertTrue(transport.maxPollIntervalNs() >= 0, "maxPollIntervalNs is negative");
        assertNotNull(transport.boundAddress(), "boundAddress");
        assertNotNull(transport.currentProblems(), "currentProblems");
    }
}

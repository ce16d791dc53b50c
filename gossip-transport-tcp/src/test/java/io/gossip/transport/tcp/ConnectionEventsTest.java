package io.gossip.transport.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeAddress;
import io.gossip.core.net.stream.SocketCounter;
import io.gossip.spi.SignHandler;
import io.gossip.testkit.transport.TransportPeer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code watch} and {@code knock} report when the far side accepts before a node has answered, as a proxy does. */
class ConnectionEventsTest implements SignHandler {
    @RegisterExtension
    final Loopback loopback = new Loopback();

    private final TransportPeer node = loopback.peer();
    private final RawServer proxy = new RawServer(loopback);
    private final List<String> events = new ArrayList<>();

    @Override
    public void onAccepted(final NodeAddress address, final long roundTripNs) {
        events.add("accepted after " + roundTripNs / 1_000_000 + " ms");
    }

    @Override
    public void onEnded(final NodeAddress address) {
        events.add("ended");
    }

    @Override
    public void onRefused(final NodeAddress address) {
        events.add("refused");
    }

    private List<String> events() {
        node.transport().pollSigns(this);
        return events;
    }

    private RawSocket connect(final boolean isWatch) {
        if (isWatch) {
            node.transport().watch(Set.of(proxy.address()));
        } else {
            node.transport().knock(proxy.address());
        }
        return proxy.acceptGreeting();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReportTheConnectionAndItsTimeOnlyWhenTheGreetingHasComeBack(final boolean isWatch) {
        final RawSocket socket = connect(isWatch);
        loopback.advance(Duration.ofMillis(150));
        assertEquals(List.of(), events());
        socket.write(RawSocket.ANSWER);
        loopback.until(() -> !events().isEmpty());
        assertEquals(List.of("accepted after 150 ms"), events());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReportNothingWhenTheProxyClosesWithoutAGreeting(final boolean isWatch) {
        connect(isWatch).close();
        loopback.until(() -> Loopback.count(node, SocketCounter.CONNECTIONS_CLOSED) == 1);
        assertEquals(List.of(), events());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldGiveUpAndReportNothingWhenNoGreetingComes(final boolean isWatch) {
        final RawSocket socket = connect(isWatch);
        loopback.advance(Duration.ofSeconds(5));
        loopback.until(socket::isEnded);
        assertEquals(List.of(), events());
    }

    /** A socket that connects to a free local port can be connected to itself, and then reads its own greeting. */
    @Test
    void shouldReportNothingWhenTheGreetingIsEchoed() {
        connect(false).write(new Greeting(Greeting.Kind.WATCH, node.address()).encode());
        loopback.until(() -> Loopback.count(node, SocketCounter.CONNECTIONS_CLOSED) == 1);
        assertEquals(List.of(), events());
    }

    /** Opens a watch, and closes its far end when it has that age. */
    private void endWatchAfter(final Duration age) {
        final RawSocket socket = connect(true);
        socket.write(RawSocket.ANSWER);
        loopback.until(() -> !events().isEmpty());
        events.clear();
        loopback.advance(age);
        socket.close();
    }

    @Test
    void shouldNotReportTheEndOfAWatchWhenTheNodeGreetsItsReplacement() {
        endWatchAfter(Duration.ofSeconds(1));
        proxy.acceptGreeting().write(RawSocket.ANSWER);
        loopback.until(() -> !events().isEmpty());
        assertEquals(List.of("accepted after 0 ms"), events());
    }

    @Test
    void shouldReportTheEndOfAWatchWhenItsReplacementIsClosedWithoutAGreeting() {
        endWatchAfter(Duration.ofSeconds(1));
        proxy.acceptGreeting().close();
        loopback.until(() -> !events().isEmpty());
        assertEquals(List.of("ended"), events());
    }

    @Test
    void shouldReportTheEndOfAWatchWhenItsReplacementTimesOut() {
        endWatchAfter(Duration.ofSeconds(1));
        proxy.acceptGreeting();
        loopback.advance(Duration.ofSeconds(5));
        assertEquals(List.of("ended"), events());
    }

    @Test
    void shouldNotReplaceAWatchAtOnceWhenItHasOnlyJustOpened() {
        endWatchAfter(Duration.ZERO);
        loopback.until(() -> !events().isEmpty());
        assertEquals(List.of("ended"), events());
        assertEquals(1, Loopback.count(node, SocketCounter.CONNECTIONS_OPENED));
    }

    @Test
    void shouldKeepAWatchOpenLongerThanAnIdleLane() {
        final TransportPeer other = loopback.peer();
        node.transport().watch(Set.of(other.address()));
        loopback.until(() -> !events().isEmpty());
        loopback.advance(Duration.ofMinutes(10));
        assertEquals(0, Loopback.count(other, SocketCounter.CONNECTIONS_CLOSED));
    }
}

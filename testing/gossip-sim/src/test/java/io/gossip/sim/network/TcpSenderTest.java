package io.gossip.sim.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.spi.Lane;
import io.gossip.spi.Transport;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TcpSenderTest {
    private final TestNetwork net = new TestNetwork(1);
    private final NetworkFaults faults = net.network.faults();
    private final TestNetwork.Node a = net.open(1);
    private final TestNetwork.Node b = net.open(2);

    /** The expected times are those of Linux for 10 MB. */
    @ParameterizedTest(name = "{0} ms, {1} Mbit/s, loss of {2}")
    @CsvSource({"40, 100, 0, 1.1", "150, 100, 0, 2.2", "80, 10, 0, 8.7", "80, 100, 0.01, 55"})
    void shouldTakeAboutAsLongAsLinux(
            final int roundTripMillis, final int megabits, final double loss, final double seconds) {
        net.network.modelTcp();
        faults.link(LinkModel.fixed(Duration.ofMillis(roundTripMillis / 2)).withLoss(loss));
        faults.bandwidth(a.address(), Bandwidth.ofKilobits(1_000 * megabits));

        for (int i = 0; i < 100; i++) {
            while (a.send(Lane.RELIABLE, b, i, 100_000) == Transport.BACK_PRESSURED) {
                net.runMs(5);
            }
        }
        net.runMs(100_000);

        assertEquals(LongStream.range(0, 100).boxed().toList(), b.numbers());
        assertEquals(seconds, b.received.get(99).elapsedNs() / 1e9, seconds / 3);
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000, 20_000})
    void shouldShareAFullLinkEvenlyBetweenConnections(final int length) {
        final TestNetwork.Node c = net.open(3);
        net.network.modelTcp();
        faults.bandwidth(a.address(), Bandwidth.ofKilobits(2_000));

        for (final TestNetwork.Node receiver : List.of(b, c)) {
            for (int i = 0; i < 2_000_000 / length; i++) {
                a.send(Lane.RELIABLE, receiver, i, length);
            }
        }
        net.runMs(5_000);

        assertEquals(600_000, b.numbers().size() * length, 90_000);
        assertEquals(600_000, c.numbers().size() * length, 90_000);
    }

    @Test
    void shouldResumeOnlyAfterTheBackoffWhenACutEnds() {
        sendDuringCut();

        net.runMs(10_000);
        assertEquals(List.of(0L), b.numbers());
        net.runMs(20_000);
        assertEquals(List.of(0L, 1L), b.numbers());
    }

    @Test
    void shouldBypassTheBackoffWhenTheSenderReconnects() {
        sendDuringCut();

        a.transport.reconnect(b.address());
        send(2);

        assertEquals(List.of(0L, 2L), b.numbers());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLoseMessagesSilentlyUntilAReconnectWhenAConnectionIsForgotten(final boolean isTcpModelled) {
        if (isTcpModelled) {
            net.network.modelTcp();
        }
        send(0);

        net.network.forgetConnections(b.address());
        send(1);
        a.send(b, 2);
        net.runMs(60_000);
        a.transport.reconnect(b.address());
        send(3);

        assertEquals(List.of(0L, 2L, 3L), b.numbers());
    }

    @Test
    void shouldWaitInAQueueTogetherWhenMessagesFollowEachOther() {
        faults.bandwidth(a.address(), new Bandwidth(1_250_000, 500_000_000, 200_000_000));

        for (int i = 0; i < 3; i++) {
            a.sendReliably(b, i);
        }
        net.runMs(1_000);

        assertEquals(List.of(0L, 1L, 2L), b.numbers());
        assertTrue(b.received.get(2).elapsedNs() < 250_000_000, b.received.toString());
    }

    private void sendDuringCut() {
        net.network.modelTcp();
        send(0);
        faults.cut(a.address(), b.address());
        send(1);
        net.runMs(30_000);
        faults.heal();
    }

    private void send(final long number) {
        assertEquals(Transport.SENT, a.sendReliably(b, number));
        net.runMs(10);
    }
}

package io.gossip.sim.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.InvalidValueException;
import io.gossip.spi.Lane;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Links of 8,000 bytes a second, so that a packet of 758 bytes and 42 of headers takes 100 ms, and the way behind them 1 ms. */
class SharedLinkTest {
    private static final Bandwidth SLOW = Bandwidth.ofKilobits(64);
    private static final int LENGTH = 758;

    private final TestNetwork net = new TestNetwork(7);
    private final NetworkFaults faults = net.network.faults();
    private final TestNetwork.Node a = net.open(1);
    private final TestNetwork.Node b = net.open(2);
    private final TestNetwork.Node c = net.open(3);

    private static List<Long> arrivalsMs(final TestNetwork.Node node) {
        return node.received.stream()
                .map(received -> received.elapsedNs() / 1_000_000)
                .toList();
    }

    private void sendMany(final TestNetwork.Node from, final TestNetwork.Node to, final int count) {
        for (int i = 0; i < count; i++) {
            from.send(Lane.BEST_EFFORT, to, i, LENGTH);
        }
    }

    @Test
    void shouldLetPacketsOfAllSendersWaitForEachOther() {
        final SharedLink link = faults.share(Set.of(a.address(), b.address()), Set.of(c.address()));
        link.bandwidth(SLOW);
        sendMany(a, c, 2);
        sendMany(b, c, 1);
        sendMany(a, b, 1);
        net.runMs(1_000);
        assertEquals(List.of(101L, 201L, 301L), arrivalsMs(c));
        assertEquals(List.of(1L), arrivalsMs(b), "that way is not shared");
        assertEquals(3, link.packets());
        assertEquals(3 * LENGTH, link.bytes());
    }

    @Test
    void shouldLosePacketsWhenTheQueueIsFull() {
        final SharedLink link = faults.share(Set.of(a.address()), Set.of(b.address()));
        link.bandwidth(SLOW);
        sendMany(a, b, 20);
        net.runMs(3_000);
        assertEquals(List.of(101L, 201L, 301L, 401L, 501L, 601L), arrivalsMs(b));
        assertEquals(14, link.dropped());
        assertEquals(14, net.network.traffic(a.address(), Lane.BEST_EFFORT).packetsDropped());
    }

    @Test
    void shouldLetPacketsWaitBehindOthersWhileTheLinkIsFilled() {
        final SharedLink link = faults.share(Set.of(a.address()), Set.of(b.address()));
        link.bandwidth(SLOW.filled());
        sendMany(a, b, 1);
        net.runMs(1_000);
        assertEquals(List.of(501L), arrivalsMs(b));
        link.bandwidth(SLOW);
        sendMany(a, b, 1);
        net.runMs(1_000);
        assertEquals(List.of(501L, 1_101L), arrivalsMs(b));
    }

    /** It is slow, and others get through beside it: half of the queue stays free. */
    @Test
    void shouldLoseNoMessageAndKeepTheirOrder() {
        final SharedLink link = faults.share(Set.of(a.address()), Set.of(b.address()));
        link.bandwidth(SLOW);
        a.send(Lane.RELIABLE, b, 0, 20_000);
        a.sendReliably(b, 1);
        net.runMs(1_000);
        sendMany(a, b, 1);
        net.runMs(4_000);
        assertEquals(List.of(0L, 0L, 1L), b.numbers());
        final List<Long> times = arrivalsMs(b);
        assertTrue(times.get(0) < 1_600, times::toString);
        assertTrue(times.get(1) >= 2_500, times::toString);
        assertEquals(3, link.packets());
        assertEquals(20_000 + Long.BYTES + LENGTH, link.bytes());
    }

    @Test
    void shouldLimitAllThatOneHostSendsAndGets() {
        faults.bandwidth(b.address(), SLOW);
        sendMany(b, a, 1);
        sendMany(b, c, 1);
        sendMany(a, b, 1);
        sendMany(c, b, 1);
        net.runMs(1_000);
        assertEquals(List.of(101L), arrivalsMs(a));
        assertEquals(List.of(201L), arrivalsMs(c));
        assertEquals(List.of(101L, 201L), arrivalsMs(b));
        faults.bandwidth(b.address(), Bandwidth.UNLIMITED);
        sendMany(b, a, 1);
        net.runMs(1_000);
        assertEquals(List.of(101L, 1_001L), arrivalsMs(a));
    }

    @Test
    void shouldDropWhatFindsTheSocketBufferOfThatHostFull() {
        faults.socketBuffer(b.address(), 3);
        b.runner.pause();
        c.runner.pause();
        for (int i = 0; i < 5; i++) {
            a.send(b, i);
            a.send(c, i);
        }
        net.runMs(10);
        b.runner.resume();
        c.runner.resume();
        net.runMs(10);
        assertEquals(LongStream.range(0, 3).boxed().toList(), b.numbers());
        assertEquals(LongStream.range(0, 5).boxed().toList(), c.numbers());
    }

    @Test
    void shouldRefuseWhatNoLinkCanBe() {
        assertThrows(InvalidValueException.class, () -> Bandwidth.ofKilobits(0));
        assertThrows(InvalidValueException.class, () -> new Bandwidth(1, 5, 6));
        assertThrows(InvalidValueException.class, () -> faults.socketBuffer(a.address(), 0));
        assertThrows(
                InvalidValueException.class, () -> faults.share(Set.of(TestNetwork.address(77)), Set.of(a.address())));
    }
}

package io.gossip.sim.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeAddress;
import io.gossip.spi.Lane;
import io.gossip.spi.SignHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A round trip takes 2 ms. */
class KernelsTest {
    private final TestNetwork net = new TestNetwork(1);
    private final TestNetwork.Node a = net.open(1);
    private final TestNetwork.Node b = net.open(2);

    private List<String> signs() {
        final List<String> signs = new ArrayList<>();
        a.transport.pollSigns(new SignHandler() {
            @Override
            public void onAccepted(final NodeAddress address) {
                signs.add("accepted " + address);
            }

            @Override
            public void onEnded(final NodeAddress address) {
                signs.add("ended " + address);
            }

            @Override
            public void onRefused(final NodeAddress address) {
                signs.add("refused " + address);
            }
        });
        return signs;
    }

    @Test
    void shouldTakeConnectionsForAFrozenProcessAndRefuseThemForADeadOne() {
        b.runner.pause();
        a.transport.knock(b.address());
        net.runMs(1);
        assertEquals(List.of(), signs());
        net.runMs(1);
        assertEquals(List.of("accepted " + b.address()), signs());
        b.runner.kill();
        a.transport.knock(b.address());
        net.runMs(2);
        assertEquals(List.of("refused " + b.address()), signs());
    }

    @Test
    void shouldEndTheConnectionsOfAKilledProcessAndNotOfAFrozenOne() {
        a.transport.watch(Set.of(b.address()));
        net.runMs(2);
        assertEquals(List.of("accepted " + b.address()), signs());
        b.runner.pause();
        net.runMs(60_000);
        assertEquals(List.of(), signs());
        b.runner.kill();
        net.runMs(1);
        assertEquals(List.of("ended " + b.address()), signs());
        net.runMs(5_002);
        assertEquals(List.of("refused " + b.address()), signs(), "tried again");
        net.open(2);
        net.runMs(5_002);
        assertEquals(List.of("accepted " + b.address()), signs(), "and again");
        a.transport.watch(Set.of());
        net.runMs(60_000);
        assertEquals(List.of(), signs());
    }

    @Test
    void shouldTellNothingThroughACut() {
        a.transport.watch(Set.of(b.address()));
        net.runMs(2);
        signs();
        net.network.faults().cut(b.address(), a.address());
        b.runner.kill();
        a.transport.knock(b.address());
        net.runMs(60_000);
        assertEquals(List.of(), signs());
    }

    @Test
    void shouldRefuseForAProcessThatIsThereWhereAFilterRejects() {
        a.transport.watch(Set.of(b.address()));
        net.runMs(2);
        signs();
        net.network.faults().rejectStreams(a.address(), b.address());
        a.transport.knock(b.address());
        net.runMs(60_000);
        assertEquals(List.of("refused " + b.address()), signs(), "what is open stays open");
        net.network.faults().cutStreams(a.address(), b.address());
        net.network.faults().mendStreams(a.address(), b.address());
        a.transport.knock(b.address());
        net.runMs(2);
        assertEquals(List.of("accepted " + b.address()), signs());
    }

    private List<Long> roundTripsMs() {
        final List<Long> times = new ArrayList<>();
        a.transport.pollSigns(new SignHandler() {
            @Override
            public void onAccepted(final NodeAddress address, final long roundTripNs) {
                times.add(roundTripNs / 1_000_000);
            }
        });
        return times;
    }

    @Test
    void shouldTellHowLongTheSystemThereTookToAnswer() {
        b.runner.pause();
        a.transport.knock(b.address());
        net.runMs(2);
        assertEquals(List.of(2L), roundTripsMs());
        // The request has 74 bytes.
        narrow(8);
        a.transport.knock(b.address());
        net.runMs(1_000);
        assertEquals(List.of(76L), roundTripsMs());
    }

    private SharedLink narrow(final int kilobits) {
        final SharedLink link = net.network.faults().share(Set.of(a.address()), Set.of(b.address()));
        link.bandwidth(Bandwidth.ofKilobits(kilobits));
        return link;
    }

    /** A request of 74 bytes takes 74 ms, and a packet of 800 bytes more than the queue holds. */
    @Test
    void shouldAskAgainAfterASecondWhereTheRequestFindsAFullLink() {
        final SharedLink link = narrow(8);
        a.send(Lane.BEST_EFFORT, b, 0, 758);
        a.transport.knock(b.address());
        net.runMs(1_075);
        assertEquals(1, link.dropped());
        assertEquals(List.of(), signs());
        net.runMs(1);
        assertEquals(List.of("accepted " + b.address()), signs());
        assertEquals(1, link.packets());
        net.network.faults().cut(a.address(), b.address());
        net.runMs(60_000);
        assertEquals(List.of(), signs());
    }

    @Test
    void shouldAskNoMoreThan64PortsAtOnceOverASharedLink() {
        narrow(512);
        for (int round = 0; round < 2; round++) {
            for (int i = 0; i < 70; i++) {
                a.transport.knock(b.address());
            }
            net.runMs(1_000);
            assertEquals(64, signs().size());
        }
    }
}

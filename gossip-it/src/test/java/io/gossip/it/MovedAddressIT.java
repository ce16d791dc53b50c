package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.it.pod.Manifest;
import io.gossip.it.pod.Pod;
import io.gossip.it.pod.Pods;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Nodes whose machine gets another address while they run. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Order(2)
@Tag("long")
class MovedAddressIT {
    private static final Manifest MANIFEST = Manifest.ofTheDocs();

    /** One begins before its network is there, and another loses its first network card. */
    @ParameterizedTest
    @MethodSource(TransportUnderTest.OF_THIS_RUN)
    void shouldTellOthersTheAddressThatLeadsToIt(final TransportUnderTest transport) {
        try (Pods pods = Pods.createOrSkip(transport, MANIFEST)) {
            final Pod staying = pods.launch("shop-0");
            final Pod early = pods.launchOffline("shop-1");
            final Pod moving = pods.launch("shop-2");
            early.await("health not-ready");
            pods.plugIn(early);
            for (final Pod pod : new Pod[] {staying, early, moving}) {
                pod.awaitAllUp(staying, early, moving);
            }

            final long movedNs = System.nanoTime();
            final String next = pods.failOver(moving);
            moving.await("log INFO moved, node=shop-2 address=" + next, movedNs);
            for (final Pod pod : new Pod[] {staying, early}) {
                pod.await("shop-2 " + next + ":" + Pods.PORT, movedNs);
            }
        }
    }

    /**
     * A configured address is never changed, and the node reports that it is unreachable there. UDP only, because Aeron replies to
     * an advertised IP address and not to the source of the datagrams, so the refusal cannot arrive.
     */
    @Test
    void shouldSayThatTheAdvertisedAddressLeadsNowhere() {
        try (Pods pods = Pods.createOrSkip(TransportUnderTest.UDP, MANIFEST)) {
            final Pod staying = pods.launch("shop-0");
            final Pod moving = pods.launch("shop-2", MANIFEST.with("GOSSIP_ADVERTISE", Pods.POD_IP + ":7946"));
            staying.await("view UP shop-0=UP shop-1=DOWN shop-2=UP");

            final long movedNs = System.nanoTime();
            final String next = pods.failOver(moving);
            final String fact = "cannot reach this node at " + moving.address() + ":7946 and sees it as " + next;
            moving.await(fact, movedNs);
            moving.await("log WARNING cannot be reached", movedNs);
            assertEquals(0, moving.printed("log INFO moved").size(), moving::toString);
        }
    }
}

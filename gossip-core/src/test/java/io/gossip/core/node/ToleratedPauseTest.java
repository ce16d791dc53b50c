package io.gossip.core.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipIntervals;
import io.gossip.MembershipMode;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.core.fixture.Cluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How long a node that hears nobody keeps its quorum, with {@link GossipIntervals#lan}. */
class ToleratedPauseTest {
    private static final int NODES = 5;
    private static final Duration MARGIN = Duration.ofMillis(100);

    private final Net net = new Net();
    private final List<Net.Peer> peers = new ArrayList<>();

    private void start(final Optional<Duration> toleratedPause) {
        for (int n = 0; n < NODES; n++) {
            final Net.Peer peer = net.create(
                    n,
                    Cluster.config(n)
                            .intervals(GossipIntervals.lan())
                            .membershipMode(MembershipMode.OPEN)
                            .expectedMembers(NODES)
                            .build());
            toleratedPause.ifPresent(peer.memory::toleratedPause);
            net.start(peer, 0);
            peers.add(peer);
        }
        net.run(Duration.ofSeconds(3));
    }

    private void assertLeavesItsQuorumAfter(final Duration silence) {
        final Net.Peer alone = peers.get(0);
        // The silence begins with the last packet, so one arrives just before the cut.
        final StoreKey<String> key = StoreKey.utf8("key");
        peers.get(1).node.store().updateSelf(key, "last");
        assertTrue(net.runUntil(
                Duration.ofSeconds(1),
                () -> alone.node.store().value(Cluster.id(1), key).isPresent()));
        for (int n = 1; n < NODES; n++) {
            net.cut(alone, peers.get(n));
        }
        net.run(silence.minus(MARGIN));
        assertEquals(NodeStatus.UP, alone.node.store().selfStatus());
        net.run(MARGIN.multipliedBy(2));
        assertEquals(NodeStatus.SUSPECT_NOT_IN_QUORUM, alone.node.store().selfStatus());
    }

    @Test
    void shouldLeaveTheQuorumAfterTwoAndAHalfSecondsWhenNoPauseIsSet() {
        start(Optional.empty());
        assertLeavesItsQuorumAfter(Duration.ofMillis(2_500));
    }

    /** The pause, and two probe intervals. */
    @Test
    void shouldLeaveTheQuorumLaterWhenAPauseIsTolerated() {
        start(Optional.of(Duration.ofSeconds(8)));
        assertLeavesItsQuorumAfter(Duration.ofSeconds(9));
    }
}

package io.gossip.core.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.MembershipMode;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.NodeUpdate;
import io.gossip.core.fixture.Cluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node that hears nobody has no quorum, however long it takes to find out about each of the others. */
class SilenceTest {
    private static final int NODES = 12;
    /** Alpha 4 and two, times 1 s. */
    private static final Duration BOUND = Duration.ofSeconds(6);

    private final Net net = new Net();
    private final List<Net.Peer> peers = new ArrayList<>();

    private void start(final MembershipMode mode, final int quorumMembers) {
        final Map<NodeId, NodeUpdate> declared = new HashMap<>();
        for (int n = 0; n < NODES; n++) {
            declared.put(Cluster.id(n), new NodeUpdate(Optional.of(Cluster.address(n)), n < quorumMembers, ""));
        }
        for (int n = 0; n < NODES; n++) {
            final Net.Peer peer = net.create(
                    n,
                    Cluster.config(n)
                            .membershipMode(mode)
                            .expectedMembers(mode == MembershipMode.OPEN ? NODES : 0)
                            .build());
            if (mode == MembershipMode.MANAGED) {
                peer.node.updateCluster(declared);
            }
            net.start(peer, 0);
            peers.add(peer);
        }
        assertTrue(net.runUntil(Duration.ofMinutes(1), () -> peers.stream().allMatch(SilenceTest::seesAll)));
    }

    private static boolean seesAll(final Net.Peer peer) {
        return present(peer) == NODES && peer.node.store().view().quorum().inQuorum();
    }

    private static long present(final Net.Peer peer) {
        return peer.node.store().view().members().values().stream()
                .filter(member -> member.status().countsAsUp())
                .count();
    }

    private void isolate(final int from) {
        for (int n = from; n < NODES; n++) {
            net.cut(peers.get(0), peers.get(n));
        }
    }

    @Test
    @Tag("long")
    void shouldLoseTheQuorumBeforeItHasFoundOutAboutTheOthers() {
        for (final MembershipMode mode : MembershipMode.values()) {
            peers.clear();
            start(mode, NODES);
            isolate(1);
            net.run(BOUND.minusSeconds(2));
            assertTrue(peers.get(0).node.store().view().quorum().inQuorum(), "heard a second ago, " + mode);
            net.run(Duration.ofSeconds(3));
            assertFalse(peers.get(0).node.store().view().quorum().inQuorum(), mode.name());
            assertEquals(
                    NodeStatus.SUSPECT_NOT_IN_QUORUM, peers.get(0).node.store().selfStatus());
            assertTrue(present(peers.get(0)) > NODES / 2, "others are shown as before");
            net.cut.clear();
            assertTrue(net.runUntil(Duration.ofMinutes(1), () -> seesAll(peers.get(0))), mode.name());
            assertEquals(NodeStatus.UP, peers.get(0).node.store().selfStatus());
        }
    }

    @Test
    @Tag("long")
    void shouldNotTakeWordsOfOthersThanQuorumMembers() {
        start(MembershipMode.MANAGED, NODES - 1);
        // It still hears node 11, which does not count.
        for (int n = 1; n < NODES - 1; n++) {
            net.cut(peers.get(0), peers.get(n));
        }
        net.run(BOUND.plusSeconds(1));
        assertFalse(peers.get(0).node.store().view().quorum().inQuorum());
        assertTrue(peers.get(1).node.store().view().quorum().inQuorum());
    }

    @Test
    void shouldSendNoMoreThanWhenIdleWhileLocalHealthSlowsTheProbes() {
        start(MembershipMode.OPEN, NODES);
        final Net.Peer slowed = peers.get(0);
        final Duration window = Duration.ofSeconds(15);
        net.run(Duration.ofMinutes(1));
        final long idle = countDuring(window, NodeCounter.PACKETS_SENT);

        // All nodes pause together, so that none is suspected.
        for (int i = 0; i < 3; i++) {
            peers.forEach(peer -> peer.isFrozen = true);
            net.run(Duration.ofSeconds(10));
            peers.forEach(peer -> peer.isFrozen = false);
            net.run(Duration.ofMillis(100));
        }
        final long probes = slowed.node.counters().value(NodeCounter.PROBES);
        final long sent = countDuring(window, NodeCounter.PACKETS_SENT);

        assertTrue(slowed.node.counters().value(NodeCounter.PROBES) - probes < window.toSeconds() / 2);
        assertTrue(sent <= idle, "sent=" + sent + " idle=" + idle);
        assertTrue(peers.stream().allMatch(SilenceTest::seesAll));
    }

    private long countDuring(final Duration window, final NodeCounter counter) {
        final long before = total(counter);
        net.run(window);
        return total(counter) - before;
    }

    private long total(final NodeCounter counter) {
        return peers.stream()
                .mapToLong(peer -> peer.node.counters().value(counter))
                .sum();
    }

    @Test
    void shouldKeepTheQuorumOfOneThatIsAlone() {
        final Net.Peer alone = net.start(
                0, Cluster.config(0).membershipMode(MembershipMode.OPEN).build());
        net.run(BOUND.multipliedBy(2));
        assertTrue(alone.node.store().view().quorum().inQuorum());
    }
}

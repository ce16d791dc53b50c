package io.gossip.memberlist.swim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.memberlist.swim.SwimCluster.Node;
import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.SwimKeyRing;
import io.gossip.memberlist.wire.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Clusters of members in virtual time. */
class SwimSimulation {
    private static void assertAll(final MemberStatus status, final Node about, final List<Node> nodes) {
        for (final Node node : nodes) {
            if (node != about) {
                assertEquals(status, node.statusOf(about), () -> node.swim().members() + " " + node.events());
            }
        }
    }

    private static List<String> lossesAt(final List<Node> nodes) {
        return nodes.stream()
                .flatMap(node -> node.events().stream())
                .filter(event -> event.startsWith("DEAD") || event.startsWith("LEFT"))
                .toList();
    }

    @Test
    void shouldKnowAllAndLoseNobodyWhenAllAreWell() {
        final SwimCluster cluster = new SwimCluster(1);
        final List<Node> nodes = cluster.addJoined(12);
        cluster.runFor(Duration.ofMinutes(10));
        nodes.forEach(node -> assertAll(MemberStatus.ALIVE, node, nodes));
        assertEquals(List.of(), lossesAt(nodes));
        assertEquals(0, cluster.received(Verdict.MALFORMED));
    }

    @Test
    void shouldLoseNobodyWhenOnePacketOfTenIsLost() {
        final SwimCluster cluster = new SwimCluster(2);
        final List<Node> nodes = cluster.addJoined(12);
        cluster.setWay((from, to, connection) -> connection || cluster.random().nextInt(10) > 0);
        cluster.runFor(Duration.ofMinutes(5));
        assertEquals(List.of(), lossesAt(nodes));
    }

    @Test
    void shouldTellAllWhenOneIsKilled() {
        final SwimCluster cluster = new SwimCluster(3);
        final List<Node> nodes = cluster.addJoined(8);
        nodes.get(3).kill();
        cluster.runFor(Duration.ofSeconds(20));
        assertAll(MemberStatus.DEAD, nodes.get(3), nodes);
        assertEquals(Set.of("DEAD m3"), Set.copyOf(lossesAt(nodes)));
    }

    @Test
    void shouldBeAliveAgainWithinASecondWhenItStoodStillForSixteen() {
        final SwimCluster cluster = new SwimCluster(4);
        final List<Node> nodes = cluster.addJoined(4);
        final Node still = nodes.get(2);
        still.standStill();
        cluster.runFor(Duration.ofSeconds(16));
        assertAll(MemberStatus.DEAD, still, nodes);
        still.goOn();
        cluster.runFor(Duration.ofSeconds(1));
        assertAll(MemberStatus.ALIVE, still, nodes);
        cluster.runFor(Duration.ofMinutes(5));
        assertEquals(Set.of("DEAD m2"), Set.copyOf(lossesAt(nodes)));
    }

    @Test
    void shouldSayThatItHasLeftWhenItLeaves() {
        final SwimCluster cluster = new SwimCluster(5);
        final List<Node> nodes = cluster.addJoined(5);
        nodes.get(1).swim().leave(cluster.nowNs());
        cluster.runFor(Duration.ofSeconds(3));
        assertTrue(nodes.get(1).swim().isOver(cluster.nowNs()));
        assertAll(MemberStatus.LEFT, nodes.get(1), nodes);
        cluster.runFor(Duration.ofMinutes(5));
        assertAll(MemberStatus.LEFT, nodes.get(1), nodes);
        assertEquals(Set.of("LEFT m1"), Set.copyOf(lossesAt(nodes)));
    }

    /** Two that cannot talk to each other at all, but have others in between. */
    @Test
    void shouldAskOthersWhenTheWayIsBroken() {
        final SwimCluster cluster = new SwimCluster(6);
        final List<Node> nodes = cluster.addJoined(5);
        cluster.setWay((from, to, connection) -> !Set.of("m1", "m2").equals(Set.of(from, to)));
        cluster.runFor(Duration.ofMinutes(3));
        assertEquals(List.of(), lossesAt(nodes));
    }

    @Test
    void shouldAskOverAConnectionWhenNoPacketArrives() {
        final SwimCluster cluster = new SwimCluster(7);
        final List<Node> nodes = cluster.addJoined(3);
        cluster.setWay((from, to, connection) -> connection);
        cluster.runFor(Duration.ofMinutes(3));
        assertEquals(List.of(), lossesAt(nodes));
    }

    @Test
    void shouldMeetAgainWhenTheNetworkHeals() {
        final SwimCluster cluster = new SwimCluster(8);
        final List<Node> nodes = cluster.addJoined(6);
        final Set<String> left = Set.of("m0", "m1", "m2");
        cluster.setWay((from, to, connection) -> left.contains(from) == left.contains(to));
        cluster.runFor(Duration.ofMinutes(10));
        assertEquals(MemberStatus.DEAD, nodes.get(0).statusOf(nodes.get(5)));
        assertEquals(MemberStatus.DEAD, nodes.get(5).statusOf(nodes.get(0)));
        cluster.setWay((from, to, connection) -> true);
        cluster.runFor(Duration.ofMinutes(2));
        nodes.forEach(node -> assertAll(MemberStatus.ALIVE, node, nodes));
    }

    @Test
    void shouldKeepItsNameWhenAnotherWantsIt() {
        final SwimCluster cluster = new SwimCluster(9);
        final List<Node> nodes = cluster.addJoined(3);
        final Node thief = cluster.add("m1");
        thief.join(nodes.get(0));
        cluster.runFor(Duration.ofMinutes(2));
        assertAll(MemberStatus.ALIVE, nodes.get(1), nodes);
        assertEquals(
                nodes.get(1).swim().self().endpoint(),
                nodes.get(0).swim().member("m1").endpoint());
        assertEquals(List.of(), lossesAt(nodes));
    }

    @Test
    void shouldTellAMessageToAllOnce() {
        final SwimCluster cluster = new SwimCluster(10);
        final List<Node> nodes = cluster.addJoined(10);
        nodes.get(4).swim().broadcast("", Bytes.ofText("A"));
        cluster.runFor(Duration.ofSeconds(3));
        // Only the sender tells it: the layer above decides whether to pass it on.
        assertFalse(nodes.stream().allMatch(node -> node.events().isEmpty()));
        assertTrue(nodes.stream()
                        .filter(node -> node.events().contains("message 41"))
                        .count()
                >= 3);
    }

    @Test
    void shouldLetNobodyInWithoutTheKey() {
        final SwimCluster cluster = new SwimCluster(11);
        final SwimKeyRing keys = new SwimKeyRing(List.of(Bytes.of(new byte[16])));
        final Node first = cluster.add("a", keys, null);
        final Node second = cluster.add("b", keys, null);
        final Node stranger = cluster.add("c");
        second.join(first);
        stranger.join(first);
        cluster.runFor(Duration.ofMinutes(1));
        assertEquals(MemberStatus.ALIVE, first.statusOf(second));
        assertNull(first.statusOf(stranger));
        assertNull(stranger.statusOf(first));
        assertTrue(cluster.received(Verdict.NO_KEY_FITS) > 0);
    }
}

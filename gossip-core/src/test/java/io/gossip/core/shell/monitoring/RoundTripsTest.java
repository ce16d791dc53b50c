package io.gossip.core.shell.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.ClusterView;
import io.gossip.Generation;
import io.gossip.Incarnation;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.PeerLink;
import io.gossip.QuorumStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RoundTripsTest {
    private static final NodeId SELF = NodeId.of("self");

    private static ClusterView.Member member(final NodeId id, final PeerLink link) {
        return new ClusterView.Member(
                id,
                NodeStatus.UP,
                new Incarnation(new Generation(1, 1), 0),
                Optional.empty(),
                true,
                "",
                false,
                Instant.EPOCH,
                NodeStatus.UP,
                link);
    }

    /** Peer n is n microseconds away. */
    private static Map<String, Long> among(final int peers) {
        final Map<NodeId, ClusterView.Member> members = new HashMap<>();
        members.put(SELF, member(SELF, PeerLink.UNKNOWN));
        for (int n = 1; n <= peers; n++) {
            final Optional<Duration> time = Optional.of(Duration.ofNanos(n * 1_000L));
            final NodeId id = NodeId.of("n" + n);
            members.put(id, member(id, new PeerLink(PeerLink.State.DATAGRAMS, time, time)));
        }
        final Map<String, Long> counters = new TreeMap<>();
        RoundTrips.addTo(
                new ClusterView(1, SELF, NodeStatus.UP, members, new QuorumStatus(true, 1, 1, 1, Map.of())), counters);
        return counters;
    }

    @Test
    void shouldTellThoseOfAllPeersOfASmallCluster() {
        assertEquals(Map.of("round trip to n1, ns", 1_000L, "round trip to n2, ns", 2_000L), among(2));
        assertTrue(among(2).keySet().stream().allMatch(RoundTrips::isOne));
        assertFalse(RoundTrips.isOne("probes"));
        assertEquals("n1", RoundTrips.peerOf("round trip to n1, ns"));
        assertEquals("RoundTripNs:a-b", CountersBean.attributeOf("round trip to a-b, ns"));
    }

    @Test
    void shouldTellThoseOfTheSlowestPeersOfALargeCluster() {
        assertEquals(
                LongStream.rangeClosed(501 - RoundTrips.MAX_PEERS, 500)
                        .mapToObj(n -> n * 1_000)
                        .collect(Collectors.toSet()),
                Map.copyOf(among(500)).values().stream().collect(Collectors.toSet()));
    }
}

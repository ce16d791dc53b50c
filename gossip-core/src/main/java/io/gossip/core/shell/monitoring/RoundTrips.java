package io.gossip.core.shell.monitoring;

import io.gossip.ClusterView;
import io.gossip.NodeId;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/** Round trips to the slowest peers, which stand among a node's counters as long as they are the slowest. */
final class RoundTrips {
    /** All of a small cluster; of a large one those that are worth a look. */
    static final int MAX_PEERS = 32;

    /** Number of their counters, for programs. */
    static final int TYPE_ID = 2_000;

    private static final String PREFIX = "round trip to ";
    private static final String SUFFIX = ", ns";

    private RoundTrips() {}

    /**
     * @param view holds what probes have found
     * @param counters takes a value in nanoseconds for each such peer, by label
     */
    static void addTo(final ClusterView view, final Map<String, Long> counters) {
        final Map<NodeId, Duration> known = new HashMap<>();
        view.members().forEach((id, member) -> member.link().roundTrip().ifPresent(time -> known.put(id, time)));
        known.entrySet().stream()
                .sorted(Map.Entry.<NodeId, Duration>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(Map.Entry.comparingByKey()))
                .limit(MAX_PEERS)
                .forEach(peer -> counters.put(
                        PREFIX + peer.getKey() + SUFFIX, peer.getValue().toNanos()));
    }

    /** @return whether the label is that of a round trip */
    static boolean isOne(final String label) {
        return label.startsWith(PREFIX);
    }

    /** @return the id in the label of a round trip */
    static String peerOf(final String label) {
        return label.substring(PREFIX.length(), label.length() - SUFFIX.length());
    }
}

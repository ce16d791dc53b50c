package io.gossip.core.shell.monitoring;

import io.gossip.ClusterView;
import io.gossip.NodeCounter;
import io.gossip.QuorumStatus;
import io.gossip.core.node.NodeMemory;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * What a node counts, how its quorum stands, how far its peers are, and what its transports have counted, by label. Any thread.
 *
 * @param memory the node's
 * @param transports those of all runs
 */
public record AllCounters(NodeMemory memory, TransportCounters transports) implements Supplier<Map<String, Long>> {
    @Override
    public Map<String, Long> get() {
        final Map<String, Long> counters = new TreeMap<>(memory.counters().byLabel());
        addView(counters);
        transports.addTo(counters);
        return counters;
    }

    /** Nothing while the quorum provider fails: the protocol thread meets the same error, and counts it. */
    private void addView(final Map<String, Long> counters) {
        final ClusterView view;
        try {
            view = memory.view();
        } catch (final RuntimeException e) {
            return;
        }
        final QuorumStatus quorum = view.quorum();
        counters.put(NodeCounter.OWN_STATUS.label(), (long) view.selfStatus().code());
        counters.put(NodeCounter.QUORUM_HELD.label(), quorum.inQuorum() ? 1L : 0L);
        counters.put(NodeCounter.QUORUM_MEMBERS.label(), (long) quorum.members());
        counters.put(NodeCounter.QUORUM_NEEDED.label(), (long) quorum.needed());
        counters.put(NodeCounter.QUORUM_UP.label(), (long) quorum.up());
        RoundTrips.addTo(view, counters);
    }
}

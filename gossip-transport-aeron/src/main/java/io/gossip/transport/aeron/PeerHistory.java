package io.gossip.transport.aeron;

import io.gossip.NodeAddress;
import java.util.LinkedHashMap;
import java.util.Map;

/** Ranks destinations by how likely they are to answer, for the {@link EvictionPolicy}. Not thread-safe. */
final class PeerHistory {
    /** The rank of a destination whose last publication connected, or which has sent a packet since. */
    static final long RESPONSIVE = -2;
    /** The rank of a destination that has not been tried. */
    static final long UNKNOWN = -1;

    private static final int CAPACITY = 16_384;

    private final Map<NodeAddress, Long> ranks = new LinkedHashMap<>(16, 0.75f, true);

    /** Returns {@link #RESPONSIVE}, {@link #UNKNOWN}, or the time of the last failure to connect. A lower rank has priority. */
    long rankOf(final NodeAddress destination) {
        return ranks.getOrDefault(destination, UNKNOWN);
    }

    void onResponse(final NodeAddress destination) {
        put(destination, RESPONSIVE);
    }

    void onConnectFailed(final NodeAddress destination, final long nowNs) {
        put(destination, nowNs);
    }

    private void put(final NodeAddress destination, final long rank) {
        ranks.put(destination, rank);
        if (ranks.size() > CAPACITY) {
            ranks.remove(ranks.keySet().iterator().next());
        }
    }
}

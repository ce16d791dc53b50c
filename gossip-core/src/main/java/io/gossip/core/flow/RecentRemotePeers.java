package io.gossip.core.flow;

import io.gossip.core.membership.LinkTracker;
import java.util.ArrayList;
import java.util.List;

/**
 * A bounded sample of the remote peers whose round trips were measured recently. It distinguishes a few slow peers from a whole
 * region behind a full link. Not thread-safe; allocates nothing.
 */
final class RecentRemotePeers {
    private static final int CAPACITY = 32;

    /** Up to one late peer in this many, and at least one, count as few. */
    private static final int PEERS_PER_LATE_PEER = 4;

    private final List<LinkTracker> links = new ArrayList<>(CAPACITY);
    private int oldest;

    /** Adds the peer unless it is present. A full sample drops the peer that was added first. */
    void add(final LinkTracker link) {
        if (links.contains(link)) {
            return;
        }
        if (links.size() < CAPACITY) {
            links.add(link);
        } else {
            links.set(oldest, link);
            oldest = (oldest + 1) % CAPACITY;
        }
    }

    /** Returns whether only a few of the peers are late. Each counts once, however often it was measured. */
    boolean areFewLate(final long nowNs) {
        int measured = 0;
        int late = 0;
        for (int i = 0; i < links.size(); i++) {
            final LinkTracker link = links.get(i);
            if (link.isJudged(nowNs)) {
                measured++;
                late += link.isLate() ? 1 : 0;
            }
        }
        return late <= Math.max(1, measured / PEERS_PER_LATE_PEER);
    }
}

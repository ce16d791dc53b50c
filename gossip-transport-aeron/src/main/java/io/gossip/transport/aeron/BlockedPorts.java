package io.gossip.transport.aeron;

import io.gossip.NodeAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the watched peers whose TCP port cannot be reached although their frames arrive. A failed connect counts only when a frame
 * follows it, so a peer that has exited or is partitioned is not listed. Not thread-safe.
 */
final class BlockedPorts {
    /** Attempts are five seconds apart. The restart of a peer or the end of a partition can account for two. */
    static final int FAILURE_THRESHOLD = 3;

    /** Has entries only for watched peers whose latest attempt failed. */
    private final Map<NodeAddress, Failures> peers = new LinkedHashMap<>();

    private static final class Failures {
        int confirmed;
        boolean isAwaitingFrame;
    }

    void onAttempt(final NodeAddress peer, final boolean isAccepted) {
        if (isAccepted) {
            forget(peer);
        } else {
            peers.computeIfAbsent(peer, absent -> new Failures()).isAwaitingFrame = true;
        }
    }

    void onFrame(final NodeAddress peer) {
        final Failures failures = peers.get(peer);
        if (failures != null && failures.isAwaitingFrame) {
            failures.isAwaitingFrame = false;
            failures.confirmed = Math.min(FAILURE_THRESHOLD, failures.confirmed + 1);
        }
    }

    void forget(final NodeAddress peer) {
        peers.remove(peer);
    }

    void retain(final Set<NodeAddress> watched) {
        peers.keySet().retainAll(watched);
    }

    /** Returns the peers whose port is blocked. Does not allocate while all attempts succeed. */
    List<NodeAddress> blocked() {
        return peers.isEmpty()
                ? List.of()
                : peers.entrySet().stream()
                        .filter(entry -> entry.getValue().confirmed == FAILURE_THRESHOLD)
                        .map(Map.Entry::getKey)
                        .toList();
    }
}

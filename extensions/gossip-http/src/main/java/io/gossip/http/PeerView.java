package io.gossip.http;

import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.core.monitoring.export.PeerViewReport;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The member statuses that one peer reports, limited to what the page displays. Immutable.
 *
 * @param page the address of the peer's status page, if it has one
 * @param isComplete false if only the statuses that differ from this node's are kept
 * @param seen the status of each member, at most {@link #MAX_MEMBERS}
 */
record PeerView(Optional<NodeAddress> page, boolean isComplete, Map<NodeId, String> seen) {
    /** In a larger cluster only the differences are kept. */
    static final int MAX_MEMBERS = 50;

    /** The status of a member that the peer does not know. */
    private static final String UNKNOWN = "unknown";
    /** The status of a member that joined after the query. */
    private static final String NOT_REPORTED = "";

    /**
     * Parses a peer's response.
     *
     * @param answer the response
     * @param viewAtQuery this node's view when it sent the query
     * @return empty if the peer has too many members for one response
     * @throws io.gossip.InvalidValueException if the response is malformed
     */
    static Optional<PeerView> of(final String answer, final Map<NodeId, String> viewAtQuery) {
        final boolean isComplete = viewAtQuery.size() <= MAX_MEMBERS;
        return PeerViewReport.members(answer, viewAtQuery.keySet())
                .map(seen ->
                        new PeerView(PeerViewReport.page(answer), isComplete, kept(seen, viewAtQuery, isComplete)));
    }

    private static Map<NodeId, String> kept(
            final Map<NodeId, String> seen, final Map<NodeId, String> viewAtQuery, final boolean isComplete) {
        final Map<NodeId, String> kept = new HashMap<>();
        viewAtQuery.forEach((id, here) -> {
            final String there = seen.getOrDefault(id, UNKNOWN);
            if (isComplete || (kept.size() < MAX_MEMBERS && !there.equals(here))) {
                kept.put(id, there);
            }
        });
        seen.forEach((id, there) -> {
            if (kept.size() < MAX_MEMBERS && !viewAtQuery.containsKey(id)) {
                kept.put(id, there);
            }
        });
        return kept;
    }

    /** Returns this node's own view in the same form. */
    static PeerView own(final Map<NodeId, String> own) {
        return new PeerView(Optional.empty(), false, own);
    }

    /** Returns a member's status according to the peer, given this node's current view. */
    String statusOf(final NodeId id, final Map<NodeId, String> own) {
        return seen.getOrDefault(id, isComplete ? NOT_REPORTED : own.getOrDefault(id, UNKNOWN));
    }

    /** Returns the members whose status differs from this node's current view. */
    Collection<NodeId> differing(final Map<NodeId, String> own) {
        return seen.keySet().stream()
                .filter(id -> !seen.get(id).equals(own.getOrDefault(id, UNKNOWN)))
                .toList();
    }
}

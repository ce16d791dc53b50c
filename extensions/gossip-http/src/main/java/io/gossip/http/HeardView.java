package io.gossip.http;

import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.core.monitoring.export.PeerViewReport;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * How a member sees the others, cut down to what is shown. Immutable.
 *
 * @param page where its page listens, if it has one
 * @param isWhole false when only members are kept that this node saw otherwise
 * @param seen how it sees members, at most {@link #MAX_MEMBERS}
 */
record HeardView(Optional<NodeAddress> page, boolean isWhole, Map<NodeId, String> seen) {
    /** In a cluster with more only differences are kept. */
    static final int MAX_MEMBERS = 50;

    /** How a member is seen that the other one has never heard of. */
    private static final String UNKNOWN = "unknown";
    /** It joined after the question. */
    private static final String NOT_SAID = "";

    /**
     * @param answer of the member
     * @param asked how this node saw members when it asked
     * @return nothing when they are too many for an answer
     * @throws io.gossip.InvalidValueException when it is no such answer
     */
    static Optional<HeardView> of(final String answer, final Map<NodeId, String> asked) {
        final boolean isWhole = asked.size() <= MAX_MEMBERS;
        return PeerViewReport.members(answer, asked.keySet())
                .map(seen -> new HeardView(PeerViewReport.page(answer), isWhole, kept(seen, asked, isWhole)));
    }

    private static Map<NodeId, String> kept(
            final Map<NodeId, String> seen, final Map<NodeId, String> asked, final boolean isWhole) {
        final Map<NodeId, String> kept = new HashMap<>();
        asked.forEach((id, here) -> {
            final String there = seen.getOrDefault(id, UNKNOWN);
            if (isWhole || (kept.size() < MAX_MEMBERS && !there.equals(here))) {
                kept.put(id, there);
            }
        });
        seen.forEach((id, there) -> {
            if (kept.size() < MAX_MEMBERS && !asked.containsKey(id)) {
                kept.put(id, there);
            }
        });
        return kept;
    }

    /** @return this node's own view in the same form */
    static HeardView own(final Map<NodeId, String> own) {
        return new HeardView(Optional.empty(), false, own);
    }

    /** @param own how this node sees members now */
    String sees(final NodeId id, final Map<NodeId, String> own) {
        return seen.getOrDefault(id, isWhole ? NOT_SAID : own.getOrDefault(id, UNKNOWN));
    }

    /** @return the members that this node sees otherwise now */
    Collection<NodeId> differing(final Map<NodeId, String> own) {
        return seen.keySet().stream()
                .filter(id -> !seen.get(id).equals(own.getOrDefault(id, UNKNOWN)))
                .toList();
    }
}

package io.gossip.core.view;

import io.gossip.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The failure domains that the application has not declared together with their members. Immutable.
 *
 * @param undeclared the members that were declared by id alone, and this node if a start configuration has only implied it
 * @param configured the domains of the setting {@code memberDomains}
 * @param learned the domains that peers have reported for themselves
 * @param failed the peers without a declared domain that have failed and not returned, even if they have been forgotten
 * @param hasMetHalf whether half of the expected members have been present at once since this node went online
 */
public record PeerDomains(
        Set<NodeId> undeclared,
        Map<NodeId, String> configured,
        Map<NodeId, String> learned,
        Set<NodeId> failed,
        boolean hasMetHalf) {
    static final PeerDomains NONE = new PeerDomains(Set.of(), Map.of(), Map.of(), Set.of(), false);

    /** Returns this with a peer's domain, or the same object if that is known already. */
    PeerDomains withLearned(final NodeId peer, final String domain) {
        if (domain.equals(learned.get(peer))) {
            return this;
        }
        final Map<NodeId, String> next = new HashMap<>(learned);
        next.put(peer, domain);
        return new PeerDomains(undeclared, configured, next, failed, hasMetHalf);
    }

    /** Returns this without the learned domains of some peers, or the same object if none of them has one. */
    PeerDomains withoutLearned(final Predicate<NodeId> peers) {
        if (learned.keySet().stream().noneMatch(peers)) {
            return this;
        }
        final Map<NodeId, String> next = new HashMap<>(learned);
        next.keySet().removeIf(peers);
        return new PeerDomains(undeclared, configured, next, failed, hasMetHalf);
    }

    /** Returns this without any learned domain, or the same object if it has none. */
    PeerDomains withNothingLearned() {
        return learned.isEmpty() ? this : new PeerDomains(undeclared, configured, Map.of(), failed, hasMetHalf);
    }

    /** Returns this with a peer marked as failed or as present, or the same object if that changes nothing. */
    PeerDomains withFailed(final NodeId peer, final boolean hasFailed) {
        final Set<NodeId> next = new HashSet<>(failed);
        final boolean isChanged = hasFailed ? next.add(peer) : next.remove(peer);
        return isChanged ? new PeerDomains(undeclared, configured, learned, next, hasMetHalf) : this;
    }

    /** Returns this with the given value of {@link #hasMetHalf}, or the same object if that changes nothing. */
    PeerDomains withMetHalf(final boolean value) {
        return value == hasMetHalf ? this : new PeerDomains(undeclared, configured, learned, failed, value);
    }
}

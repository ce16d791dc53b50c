package io.gossip.core.seal;

import io.gossip.KeyUse;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Counts who has which key. */
final class KeyUsage {
    private KeyUsage() {}

    /**
     * On the thread that seals.
     *
     * @param others members that are up, this node apart, and where they are
     */
    static List<KeyUse> take(
            final KeyRing ring,
            final SessionTable peers,
            final NodeId self,
            final Map<NodeId, NodeAddress> others,
            final long nowNs) {
        final List<KeyUse> uses = new ArrayList<>();
        for (final KeyRing.Held key : ring.all()) {
            final Set<NodeId> users = new HashSet<>();
            final Set<NodeId> holders = new HashSet<>(Set.of(self));
            others.forEach((member, address) -> {
                final PeerSession peer = peers.atOrNull(address);
                if (peer != null && peer.holds(key.id())) {
                    holders.add(member);
                }
                if ((peer == null ? ring.oldest() : ring.commonWith(peer)) == key) {
                    users.add(member);
                }
            });
            if (ring.newest() == key) {
                users.add(self);
            }
            uses.add(new KeyUse(
                    KeyId.text(key.id()),
                    key.untilNs().map(until -> Duration.ofNanos(until - nowNs)),
                    key.usedNs().map(used -> Duration.ofNanos(nowNs - used)),
                    users,
                    holders));
        }
        return uses;
    }
}

package io.gossip.memberlist;

import io.gossip.GossipStore;
import io.gossip.Gossiper;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The Java of docs/from-go.md for the time in which both clusters run; {@link DocsTest} runs it and compares the two. */
final class MovingExample {
    static final StoreKey<String> ROLE = StoreKey.utf8("role");

    private MovingExample() {}

    static GoNode joinOld(
            final String id,
            final String bind,
            final List<String> members,
            final String role,
            final List<NodeAddress> seeds) {
        final GoNode old =
                GoNode.start(MemberlistConfig.builder().name(id).bind(bind).build(), "cluster-1", "v2", "zone-a");
        for (final String member : members) {
            old.store().addNode(NodeId.of(member), NodeStatus.DOWN, true, "zone-a");
        }
        old.store().updateSelf(ROLE, role);
        old.join(seeds);
        return old;
    }

    static void write(final GoNode old, final Gossiper node, final String role) {
        for (final GossipStore store : List.of(old.store(), node)) {
            store.updateSelf(ROLE, role);
        }
    }

    static Map<NodeId, String> read(final GoNode old, final Gossiper node) {
        final Map<NodeId, String> roles = new TreeMap<>();
        for (final GossipStore store : List.of(old.store(), node)) {
            store.storeKeyValue(ROLE).forEach((id, role) -> {
                if (role.status() == NodeStatus.UP) {
                    role.value().ifPresent(value -> roles.put(id, value));
                }
            });
        }
        return roles;
    }
}

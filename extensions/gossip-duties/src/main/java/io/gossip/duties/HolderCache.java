package io.gossip.duties;

import io.gossip.ClusterView;
import io.gossip.NodeId;
import io.gossip.spi.Arguments;
import io.gossip.spi.LookupCache;
import io.gossip.spi.ModuleNode;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.DutyRecord;
import io.gossip.spi.duty.DutyTable;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Looks up the holders of shards and locks, and remembers them until a duty record or a member changes. Thread-safe. */
final class HolderCache {
    /** Bounds the memory for names without a holder, which an application may take from its requests. */
    static final int MAX_UNHELD = DutyPart.MAX_PARTS;

    private final ModuleNode node;
    private final Set<DutyPart> released;
    private final LookupCache<DutyRecord, Holders> cache = new LookupCache<>(DutyRecord.KEY, Holders::new);

    /** The arguments of a lookup, which are joined and validated only once. */
    private record Query(String prefix, String name, int number) {
        DutyPart part() {
            return new DutyPart(prefix + name, number);
        }
    }

    /** @param released the released locks that this member's record still lists */
    HolderCache(final ModuleNode node, final Set<DutyPart> released) {
        this.node = node;
        this.released = released;
    }

    /** Returns the holder of a shard of the duty {@code prefix + name}. */
    Optional<NodeId> holder(final String prefix, final String name, final int number) {
        final Query query = new Query(prefix, Arguments.notNull(name, "duty"), number);
        // Read before the record, because a lock leaves the set after it has left the record.
        final boolean isReleased = !released.isEmpty() && released.contains(query.part());
        final Optional<NodeId> holder = cache.get(node.store(), node).of(query);
        return isReleased ? holder.filter(member -> !member.equals(node.store().nodeId())) : holder;
    }

    /** Finds each holder on demand, so that a change costs nothing for the leases that no caller looks up. */
    private static final class Holders {
        private final Map<NodeId, DutyRecord> up;
        private final Map<Query, Optional<NodeId>> known = new ConcurrentHashMap<>();
        private final int capacity;

        Holders(final Map<NodeId, DutyRecord> records, final ClusterView view) {
            up = DutyTable.up(records, view);
            capacity = MAX_UNHELD
                    + up.values().stream()
                            .mapToInt(record -> record.held().size())
                            .sum();
        }

        @SuppressWarnings("OptionalAssignedToNull") // null means that the query is new
        Optional<NodeId> of(final Query query) {
            Optional<NodeId> holder = known.get(query);
            if (holder == null) {
                holder = DutyTable.holder(up, query.part());
                if (holder.isPresent() || known.size() < capacity) {
                    known.put(query, holder);
                }
            }
            return holder;
        }
    }
}

package io.gossip.duties;

import io.gossip.ClusterView;
import io.gossip.GossipException;
import io.gossip.GossipStore;
import io.gossip.NodeId;
import io.gossip.NodeValueVisitor;
import io.gossip.duties.vote.ShardAssignment;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.DutyRecord;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.agrona.DirectBuffer;

/** Caches the members' duty records and the shard assignment, and decodes a record only when it has changed. Not thread-safe. */
final class MemberRecords implements NodeValueVisitor {
    private final GossipStore store;
    private final Map<NodeId, Seen> seen = new HashMap<>();
    private final Set<NodeId> present = new HashSet<>();
    private ClusterView view;
    private boolean hasChanged;

    private Map<NodeId, DutyRecord> up = Map.of();
    private Map<DutyPart, NodeId> assignment = Map.of();
    private Set<DutyPart> listed = Set.of();

    private record Seen(long counter, long nonce, long version, DutyRecord record) {}

    MemberRecords(final GossipStore store) {
        this.store = store;
    }

    /** Reads the records that have changed. */
    void refresh() {
        hasChanged = false;
        present.clear();
        store.forEachValue(DutyRecord.KEY, this);
        hasChanged |= seen.keySet().retainAll(present);
        final ClusterView now = store.view();
        hasChanged |= view == null || now.changeNumber() != view.changeNumber();
        view = now;
        if (hasChanged) {
            recompute();
        }
    }

    @Override
    public void onValue(
            final NodeId node,
            final long counter,
            final long nonce,
            final long version,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        present.add(node);
        final Seen last = seen.get(node);
        if (last != null && last.version == version && last.counter == counter && last.nonce == nonce) {
            return;
        }
        final DutyRecord record = read(node, buffer, offset, length);
        hasChanged |= last == null || !last.record.equals(record);
        seen.put(node, new Seen(counter, nonce, version, record));
    }

    private static DutyRecord read(final NodeId node, final DirectBuffer buffer, final int offset, final int length) {
        try {
            return DutyRecord.KEY.decode(node, buffer, offset, length);
        } catch (final RuntimeException e) {
            // A member whose record cannot be decoded is not a candidate.
            return DutyRecord.NONE;
        }
    }

    private void recompute() {
        up = new TreeMap<>();
        listed = new HashSet<>();
        seen.forEach((node, one) -> {
            final ClusterView.Member member = view.members().get(node);
            if (member != null && member.status().countsAsUp()) {
                up.put(node, one.record);
            }
            if (!node.equals(store.nodeId())) {
                listed.addAll(one.record.held().keySet());
            }
        });
        assignment = ShardAssignment.of(up);
    }

    /** Returns the records of the members that are up, including this one while it runs. */
    Map<NodeId, DutyRecord> up() {
        return up;
    }

    /** Returns the shards that the members that are up list as held, without those that a {@link LeaseThreadWatchdog} has declared expired. */
    Set<DutyPart> held() {
        final Set<DutyPart> held = new HashSet<>();
        up.forEach((member, record) -> {
            final long expiredToken = record.held().isEmpty() ? 0 : expiredToken(member);
            record.held().forEach((part, lease) -> {
                if (lease.term() > expiredToken) {
                    held.add(part);
                }
            });
        });
        return held;
    }

    private long expiredToken(final NodeId member) {
        try {
            return store.value(member, LeaseThreadWatchdog.EXPIRED_TOKEN).orElse(0L);
        } catch (final GossipException e) {
            // The member has just been removed, or the value cannot be decoded.
            return 0;
        }
    }

    /** Returns the assignee of each shard. */
    Map<DutyPart, NodeId> assignment() {
        return assignment;
    }

    /** Returns the shards that another member lists as held, whether it is up or not. */
    Set<DutyPart> listed() {
        return listed;
    }

    /** Returns the longest duty time of any other member, whether it is up or not. */
    long longestTimeMs() {
        long longestMs = 0;
        for (final Map.Entry<NodeId, Seen> one : seen.entrySet()) {
            longestMs = one.getKey().equals(store.nodeId())
                    ? longestMs
                    : Math.max(longestMs, one.getValue().record.timeMs());
        }
        return longestMs;
    }

    /** Returns whether a voter has published a record of a revision with reservations. Reads the store, since not every member refreshes the cache. */
    boolean isUpgraded(final NodeId voter) {
        try {
            return store.value(voter, DutyRecord.KEY).orElse(DutyRecord.NONE).revision() > 0;
        } catch (final GossipException e) {
            // The voter is unknown here, or its record cannot be decoded.
            return false;
        }
    }

    /** Returns the records of those of the given members that have one, whether they are up or not, without this member's own. */
    Map<NodeId, DutyRecord> of(final Collection<NodeId> members) {
        final Map<NodeId, DutyRecord> records = new TreeMap<>();
        for (final NodeId member : members) {
            if (seen.containsKey(member) && !member.equals(store.nodeId())) {
                records.put(member, seen.get(member).record);
            }
        }
        return records;
    }
}

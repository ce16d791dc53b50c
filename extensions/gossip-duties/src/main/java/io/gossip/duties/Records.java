package io.gossip.duties;

import io.gossip.ClusterView;
import io.gossip.GossipStore;
import io.gossip.NodeId;
import io.gossip.NodeValueVisitor;
import io.gossip.duties.vote.Proposal;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.DutyRecord;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.agrona.DirectBuffer;

/** What all members say of duties, read again only where a record is another: this is looked at many times a second. One thread. */
final class Records implements NodeValueVisitor {
    private final GossipStore store;
    private final Map<NodeId, Seen> seen = new HashMap<>();
    private final Set<NodeId> present = new HashSet<>();
    private ClusterView view;
    private boolean isOther;

    private Map<NodeId, DutyRecord> up = Map.of();
    private Map<DutyPart, NodeId> proposed = Map.of();
    private Set<DutyPart> mentioned = Set.of();

    private record Seen(long counter, long nonce, long version, DutyRecord record) {}

    Records(final GossipStore store) {
        this.store = store;
    }

    /** Looks again. */
    void look() {
        isOther = false;
        present.clear();
        store.forEachValue(DutyRecord.KEY, this);
        isOther |= seen.keySet().retainAll(present);
        final ClusterView now = store.view();
        isOther |= view == null || now.changeNumber() != view.changeNumber();
        view = now;
        if (isOther) {
            sum();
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
        isOther |= last == null || !last.record.equals(record);
        seen.put(node, new Seen(counter, nonce, version, record));
    }

    private static DutyRecord read(final NodeId node, final DirectBuffer buffer, final int offset, final int length) {
        try {
            return DutyRecord.KEY.decode(node, buffer, offset, length);
        } catch (final RuntimeException e) {
            // Of a release that writes it otherwise: who cannot be understood takes no part here.
            return DutyRecord.NONE;
        }
    }

    private void sum() {
        up = new TreeMap<>();
        mentioned = new HashSet<>();
        seen.forEach((node, one) -> {
            final ClusterView.Member member = view.members().get(node);
            if (member != null && member.status().countsAsUp()) {
                up.put(node, one.record);
            }
            if (!node.equals(store.nodeId())) {
                mentioned.addAll(one.record.held().keySet());
            }
        });
        proposed = Proposal.of(up);
    }

    /** @return records of who is up, this node included unless it does not run */
    Map<NodeId, DutyRecord> up() {
        return up;
    }

    /** @return who should have which part */
    Map<DutyPart, NodeId> proposed() {
        return proposed;
    }

    /** @return parts that another member says to have, up or not */
    Set<DutyPart> mentioned() {
        return mentioned;
    }

    /** @return the longest duty time by which another member goes, up or not */
    long longestTimeMs() {
        long longestMs = 0;
        for (final Map.Entry<NodeId, Seen> one : seen.entrySet()) {
            longestMs = one.getKey().equals(store.nodeId())
                    ? longestMs
                    : Math.max(longestMs, one.getValue().record.timeMs());
        }
        return longestMs;
    }

    /** @return records of these members, up or not, without this one's */
    Collection<DutyRecord> of(final Collection<NodeId> members) {
        return seen.entrySet().stream()
                .filter(one -> members.contains(one.getKey()) && !one.getKey().equals(store.nodeId()))
                .map(one -> one.getValue().record)
                .toList();
    }
}

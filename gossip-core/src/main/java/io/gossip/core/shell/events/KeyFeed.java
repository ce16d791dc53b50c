package io.gossip.core.shell.events;

import io.gossip.Generation;
import io.gossip.GossipEvent;
import io.gossip.NodeId;
import io.gossip.NodeInfo;
import io.gossip.NodeStatus;
import io.gossip.core.node.NodeMemory;
import io.gossip.core.node.OwnerValues;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What one subscription was told of its keys, and so what is new to it. Invariants: put together, what it was told since the
 * last beginning is the state of each owner that it was told last; of one owner it is never told of an earlier state after
 * a later one, but for one that was gone in between. One thread at a time.
 */
final class KeyFeed {
    final Set<String> keys;
    private final NodeMemory memory;
    private final Map<NodeId, Told> told = new HashMap<>();

    /** The peers that had a valid status when they were last read or reported. */
    private final Set<NodeId> shown = new HashSet<>();

    /** The state of one owner that was told last: the number of the write of each key. */
    private record Told(Generation generation, long version, Map<String, Long> writes) {
        boolean isAtLeast(final OwnerValues other) {
            final int order = generation.compareTo(other.generation());
            return order > 0 || order == 0 && version >= other.version();
        }
    }

    /** @param keys immutable */
    KeyFeed(final Set<String> keys, final NodeMemory memory) {
        this.keys = keys;
        this.memory = memory;
    }

    /** @return everything there is now: what was told before is void */
    List<GossipEvent> begin() {
        told.clear();
        shown.clear();
        return reconcile();
    }

    /** Notes a reported status. If it shows or hides the peer, a report of the values follows. */
    void onStatus(final NodeId peer, final NodeStatus status) {
        if (status.isValid()) {
            shown.add(peer);
        } else {
            shown.remove(peer);
        }
    }

    /**
     * Returns the changes of the peers that were shown or hidden without a report. A stopped node reports no statuses, and a running
     * one does not report a declaration that is undone within one duty cycle.
     */
    List<GossipEvent> reconcile() {
        final Set<NodeId> peers = new TreeSet<>(shown);
        peers.addAll(told.keySet());
        memory.forEachStatus((node, status) -> {
            if (status.isValid() && shown.contains(node)) {
                peers.remove(node);
            } else if (status.isValid()) {
                peers.add(node);
            }
        });
        peers.remove(memory.reader().selfId());
        final List<GossipEvent> events = new ArrayList<>();
        for (final NodeId peer : peers) {
            final GossipEvent event = next(read(peer));
            if (event != null) {
                events.add(event);
            }
        }
        return events;
    }

    /** Returns the values that a read of the store returns for a peer now. */
    private OwnerValues read(final NodeId peer) {
        final NodeStatus status = memory.status(peer);
        onStatus(peer, status);
        final OwnerValues values = OwnerValues.read(memory.reader(), peer, keys);
        final Generation generation = values.generation();
        return status.isValid() && memory.isCurrentGeneration(peer, generation.counter(), generation.nonce())
                ? values
                : new OwnerValues(peer, Generation.NONE, 0, Map.of());
    }

    /**
     * @param state of one owner, under these keys and maybe others
     * @return what is new in it, or null
     */
    GossipEvent.KeysChanged next(final OwnerValues state) {
        final Told last = told.get(state.node());
        if (state.isGone()) {
            told.remove(state.node());
            return last == null || last.writes().isEmpty()
                    ? null
                    : new GossipEvent.KeysChanged(
                            state.node(),
                            last.generation(),
                            last.version(),
                            Map.of(),
                            last.writes().keySet());
        }
        return last != null && last.isAtLeast(state) ? null : advance(last, state);
    }

    /**
     * Applies the values and tombstones of one publish, at a cost that follows their number.
     *
     * @return what is new in them, or null
     */
    GossipEvent.KeysChanged apply(final OwnerValues changes) {
        final Told last = told.get(changes.node());
        if (last != null && last.isAtLeast(changes)) {
            return null;
        }
        if (last == null || !last.generation().equals(changes.generation())) {
            // The subscription began while this generation was not shown, so there is nothing to apply them to.
            final OwnerValues all = read(changes.node());
            return all.generation().equals(changes.generation()) ? next(all) : null;
        }
        final Map<String, NodeInfo.Entry> values = new TreeMap<>();
        final Set<String> removed = new HashSet<>();
        changes.values().forEach((key, entry) -> {
            if (!keys.contains(key) || entry.version() <= last.version()) {
                return;
            }
            if (!entry.isTombstone()) {
                last.writes().put(key, entry.version());
                values.put(key, entry);
            } else if (last.writes().remove(key) != null) {
                removed.add(key);
            }
        });
        told.put(changes.node(), new Told(last.generation(), changes.version(), last.writes()));
        return values.isEmpty() && removed.isEmpty()
                ? null
                : new GossipEvent.KeysChanged(changes.node(), changes.generation(), changes.version(), values, removed);
    }

    private GossipEvent.KeysChanged advance(final Told last, final OwnerValues state) {
        final boolean isSameLife = last != null && last.generation().equals(state.generation());
        final Map<String, Long> writes = new HashMap<>();
        final Map<String, NodeInfo.Entry> values = new TreeMap<>();
        state.values().forEach((key, entry) -> {
            if (keys.contains(key)) {
                writes.put(key, entry.version());
                if (!isSameLife || last.writes().getOrDefault(key, 0L) != entry.version()) {
                    values.put(key, entry);
                }
            }
        });
        final HashSet<String> removed =
                new HashSet<>(last == null ? Set.of() : last.writes().keySet());
        removed.removeAll(writes.keySet());
        told.put(state.node(), new Told(state.generation(), state.version(), writes));
        return values.isEmpty() && removed.isEmpty()
                ? null
                : new GossipEvent.KeysChanged(state.node(), state.generation(), state.version(), values, removed);
    }
}

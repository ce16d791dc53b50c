package io.gossip.sim.swarm;

import io.gossip.ClusterView;
import io.gossip.GossipEvent;
import io.gossip.Gossiper;
import io.gossip.KeyPrefix;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.PrefixListener;
import io.gossip.StoreKey;
import io.gossip.Subscription;
import io.gossip.spi.Arguments;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Copies part of a node's state through every kind of store listener, and compares the copies with reads. Thread-safe, so it also serves
 * nodes with real threads.
 */
public final class StoreMirror implements AutoCloseable {
    private final Gossiper node;
    private final List<String> keys;
    private final List<String> prefixes;
    private final Runnable beforeCall;
    private final List<Subscription> subscriptions = new ArrayList<>();

    // Guarded by this object's lock.
    private final Map<String, Map<Slot, Integer>> watched = new HashMap<>();
    private final Map<Slot, Integer> subscribed = new HashMap<>();
    private final Map<Slot, Integer> prefixed = new HashMap<>();
    private final Map<NodeId, NodeStatus> statuses = new HashMap<>();
    private Optional<String> needlessCall = Optional.empty();

    /** Identifies a value, which is stored as its checksum. */
    private record Slot(NodeId owner, String key) {
        /** The separator keeps the copies of overlapping prefixes apart. */
        static Slot of(final NodeId owner, final String prefix, final String suffix) {
            return new Slot(owner, prefix + "|" + suffix);
        }
    }

    /**
     * Subscribes to a node.
     *
     * @param node the node
     * @param keys the keys to follow through watches and through one event subscription
     * @param prefixes the prefixes to follow
     * @param beforeCall runs at the start of each call of a listener, for example to slow it down
     */
    public StoreMirror(
            final Gossiper node, final List<String> keys, final List<String> prefixes, final Runnable beforeCall) {
        this.node = Arguments.notNull(node, "node");
        this.keys = Arguments.copyOf(keys, "keys");
        this.prefixes = Arguments.copyOf(prefixes, "prefixes");
        this.beforeCall = Arguments.notNull(beforeCall, "beforeCall");
        subscriptions.add(node.subscribe(event -> call(() -> onEvent(event)), Set.copyOf(keys)));
        for (final String key : keys) {
            subscriptions.add(node.watch(StoreKey.bytes(key), values -> call(() -> onValues(key, values))));
        }
        for (final String prefix : prefixes) {
            subscriptions.add(node.subscribeToPrefix(KeyPrefix.bytes(prefix), new PrefixCopy(prefix)));
        }
    }

    private void call(final Runnable update) {
        beforeCall.run();
        synchronized (this) {
            update.run();
        }
    }

    private void onEvent(final GossipEvent event) {
        if (event instanceof GossipEvent.Snapshot snapshot) {
            restart(snapshot.view());
        } else if (event instanceof GossipEvent.Resync resync) {
            restart(resync.view());
        } else if (event instanceof GossipEvent.PeerStatusChanged change) {
            statuses.put(change.node(), change.after());
            statuses.remove(change.node(), NodeStatus.INVALID);
        } else if (event instanceof GossipEvent.KeysChanged change) {
            change.values()
                    .forEach((key, entry) -> subscribed.put(
                            new Slot(change.node(), key), checksum(entry.value().orElseThrow())));
            change.removed().forEach(key -> expectChange(subscribed.remove(new Slot(change.node(), key)), null, key));
        }
    }

    private void restart(final ClusterView view) {
        subscribed.clear();
        statuses.clear();
        statuses.putAll(peerStatuses(view));
    }

    private void onValues(final String key, final Map<NodeId, byte[]> values) {
        final Map<Slot, Integer> current = toSlots(key, values);
        expectChange(watched.put(key, current), current, key);
    }

    private final class PrefixCopy implements PrefixListener<byte[]> {
        private final String prefix;

        PrefixCopy(final String prefix) {
            this.prefix = prefix;
        }

        @Override
        public void onPut(final NodeId owner, final String suffix, final byte[] value) {
            final int checksum = checksum(value);
            call(() -> expectChange(prefixed.put(Slot.of(owner, prefix, suffix), checksum), checksum, prefix));
        }

        @Override
        public void onRemove(final NodeId owner, final String suffix) {
            call(() -> expectChange(prefixed.remove(Slot.of(owner, prefix, suffix)), null, prefix));
        }
    }

    private void expectChange(final Object before, final Object after, final String name) {
        if (Objects.equals(before, after)) {
            needlessCall =
                    Optional.of("a listener of " + name + " on " + node.nodeId() + " was called without a change");
        }
    }

    /** {@return a description of a call that reported no change, if there ever was one} */
    public synchronized Optional<String> needlessCall() {
        return needlessCall;
    }

    /** {@return a description of the first copy that differs from what the node's reads return now} */
    public synchronized Optional<String> difference() {
        final Map<String, Map<Slot, Integer>> values = new HashMap<>();
        final Map<Slot, Integer> ofPeers = new HashMap<>();
        for (final String key : keys) {
            values.put(key, toSlots(key, node.values(StoreKey.bytes(key))));
            node.storeKeyValue(key)
                    .forEach((owner, found) ->
                            found.value().ifPresent(value -> ofPeers.put(new Slot(owner, key), checksum(value))));
            ofPeers.remove(new Slot(node.nodeId(), key));
        }
        final Map<Slot, Integer> entries = new HashMap<>();
        for (final String prefix : prefixes) {
            node.entries(KeyPrefix.bytes(prefix))
                    .forEach((owner, found) -> found.forEach(
                            (suffix, value) -> entries.put(Slot.of(owner, prefix, suffix), checksum(value))));
        }
        return compare("watches", watched, values)
                .or(() -> compare("key events", subscribed, ofPeers))
                .or(() -> compare("prefix subscriptions", prefixed, entries))
                .or(() -> compare("status events", statuses, peerStatuses(node.view())));
    }

    private <K> Optional<String> compare(final String kind, final Map<K, ?> copy, final Map<K, ?> read) {
        return Stream.concat(copy.keySet().stream(), read.keySet().stream())
                .filter(key -> !Objects.equals(copy.get(key), read.get(key)))
                .findFirst()
                .map(key -> "the " + kind + " of " + node.nodeId() + " show " + copy.get(key) + " for " + key
                        + ", but a read returns " + read.get(key));
    }

    private static Map<NodeId, NodeStatus> peerStatuses(final ClusterView view) {
        final Map<NodeId, NodeStatus> peers = new HashMap<>();
        view.members().forEach((id, member) -> peers.put(id, member.status()));
        peers.remove(view.self());
        return peers;
    }

    private static Map<Slot, Integer> toSlots(final String key, final Map<NodeId, byte[]> values) {
        final Map<Slot, Integer> slots = new HashMap<>();
        values.forEach((owner, value) -> slots.put(new Slot(owner, key), checksum(value)));
        return slots;
    }

    private static int checksum(final byte[] value) {
        final CRC32 crc = new CRC32();
        crc.update(value);
        return (int) crc.getValue();
    }

    @Override
    public void close() {
        subscriptions.forEach(Subscription::close);
    }
}

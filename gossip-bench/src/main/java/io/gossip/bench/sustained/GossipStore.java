package io.gossip.bench.sustained;

import io.gossip.Gossiper;
import io.gossip.StoreKey;
import io.gossip.bench.ping.NodeVariant;
import java.util.List;
import java.util.stream.IntStream;

/** Nodes of this library with default settings. */
final class GossipStore implements ReplicatedStore {
    private final List<StoreKey<Long>> keys =
            IntStream.range(0, KEYS).mapToObj(key -> StoreKey.int64("k" + key)).toList();
    private final List<Gossiper> nodes;

    GossipStore(final NodeVariant variant, final int size) {
        nodes = IntStream.range(0, size)
                .mapToObj(index -> variant.builder(index).build())
                .toList();
        nodes.get(0).start();
        nodes.subList(1, size).forEach(node -> node.start(nodes.get(0).address()));
    }

    @Override
    public void put(final int owner, final int key, final long value) {
        nodes.get(owner).updateSelf(keys.get(key), value);
    }

    @Override
    public long get(final int reader, final int owner, final int key) {
        return nodes.get(reader).value(nodes.get(owner).nodeId(), keys.get(key)).orElse(0L);
    }

    @Override
    public void close() {
        nodes.forEach(Gossiper::close);
    }
}

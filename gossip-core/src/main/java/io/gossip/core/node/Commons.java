package io.gossip.core.node;

import io.gossip.NodeConfig;
import io.gossip.core.wire.NodeIdCache;
import io.gossip.core.wire.PacketRoom;
import io.gossip.spi.Arguments;
import io.gossip.spi.NioBuffer;
import io.gossip.store.KeyedHash;
import java.util.function.IntFunction;

/**
 * What nodes of one cluster that run on one thread, as in a simulation, need once only: ids, addresses and incarnations that
 * came in packets, kept so that they need not be made anew, and room to make long packets in. A node by itself has its own.
 */
public final class Commons {
    private final long clusterHash;
    final NodeIdCache ids;
    /** Null when there is nobody to share it with. */
    private final PacketRoom sharedRoom;

    private Commons(final NodeConfig config, final PacketRoom sharedRoom) {
        final KeyedHash hash = KeyedHash.of(config.clusterId(), config.gossipVersion());
        this.clusterHash = hash.clusterHash();
        this.ids = new NodeIdCache(hash, config.limits().maxOwners());
        this.sharedRoom = sharedRoom;
    }

    /** @return those of one node */
    static Commons own(final NodeConfig config) {
        return new Commons(config, null);
    }

    /** {@return those of many nodes of the cluster that a node so configured belongs to} */
    public static Commons shared(final NodeConfig config) {
        return shared(config, NioBuffer::allocateDirect);
    }

    /** {@return the same, with the given source of direct memory for long packets} */
    public static Commons shared(final NodeConfig config, final IntFunction<NioBuffer> directMemory) {
        return new Commons(
                Arguments.notNull(config, "config"),
                PacketRoom.shared(Arguments.notNull(directMemory, "directMemory")));
    }

    boolean isOf(final KeyedHash hash) {
        return hash.clusterHash() == clusterHash;
    }

    /** @return the room of all, or a new one */
    PacketRoom bulkRoom() {
        return sharedRoom == null ? PacketRoom.own() : sharedRoom;
    }
}

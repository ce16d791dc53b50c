package io.gossip.released;

import io.gossip.GossipStartConfiguration;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.StoreKey;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/** Opens a durable directory, prints what it finds, and adds a key. Uses only the API of the first release. */
public final class RollbackProgram {
    private RollbackProgram() {}

    static GossiperBuilder node(final String id) {
        return Gossiper.builder()
                .nodeId(id)
                .clusterId("shop")
                .transport("udp")
                .bind(new NodeAddress("127.0.0.1", 0))
                .membershipMode(MembershipMode.OPEN)
                .joinTime(Duration.ofSeconds(60));
    }

    /** Returns a hash of each own value. */
    static Map<String, Integer> hashes(final Gossiper node) {
        final Map<String, Integer> hashes = new TreeMap<>();
        for (final String key : node.storeKeys()) {
            node.value(node.nodeId(), StoreKey.bytes(key)).ifPresent(value -> hashes.put(key, Arrays.hashCode(value)));
        }
        return hashes;
    }

    public static void main(final String[] arguments) {
        try (Gossiper node = node("a").durableDirectory(Path.of(arguments[0])).build()) {
            System.out.println(node.metaInfo().generation().counter() + " " + hashes(node));
            System.out.println(node.start(GossipStartConfiguration.alone()).contacted());
            node.updateSelf(StoreKey.bytes("rolled back"), new byte[0]);
        }
    }
}

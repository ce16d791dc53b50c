package io.gossip.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.GossipEvent;
import io.gossip.GossipKeys;
import io.gossip.GossipStore;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes of this build and of the release that brought keys, all with the same one: the former say for whom a packet is. */
@Tag("long")
class ReleasedKeysTest {
    private static final StoreKey<String> KEY = StoreKey.utf8("key");
    private static final Duration LIMIT = Duration.ofMinutes(1);
    /** Long enough that somebody who is not heard is missed. */
    private static final Duration CALM = Duration.ofSeconds(30);

    private final String key = GossipKeys.newKey();
    private final List<VirtualMember> released = new ArrayList<>();
    private ReleasedCore release;
    private VirtualCluster cluster;

    @BeforeEach
    void findRelease() throws IOException {
        release = ReleasedCore.of(ReleasedBuild.findOrSkip(Release.SECOND));
    }

    private VirtualMember join(final String id, final String address) {
        final VirtualMember member = release.newMember();
        member.join(cluster, id, address, key);
        released.add(member);
        return member;
    }

    private List<GossipStore> stores() {
        final List<GossipStore> stores = new ArrayList<>();
        cluster.nodes().stream().filter(VirtualNode::isRunning).forEach(node -> stores.add(node.store()));
        released.forEach(member -> stores.add(member.store()));
        return stores;
    }

    /** All see each other and what each writes, and miss nobody. */
    private void assertOneCluster(final int nodes, final String value) {
        cluster.await("all see all", () -> stores().stream().allMatch(store -> ups(store) == nodes), LIMIT);
        final Duration begin = cluster.elapsed();
        for (final GossipStore writer : stores()) {
            writer.updateSelf(KEY, value);
            final NodeId id = writer.nodeId();
            cluster.await(
                    id + " is heard",
                    () -> stores().stream()
                            .allMatch(store -> store.value(id, KEY).equals(Optional.of(value))),
                    LIMIT);
        }
        cluster.run(CALM);
        assertEquals(
                0,
                cluster.nodes().stream()
                        .flatMap(node -> node.events().stream())
                        .filter(seen ->
                                seen.elapsedNs() > begin.toNanos() && seen.event() instanceof GossipEvent.MemberFailed)
                        .count());
    }

    private static long ups(final GossipStore store) {
        return store.view().members().values().stream()
                .filter(member -> member.status() == NodeStatus.UP)
                .count();
    }

    /** Each takes the place of one of the other kind, at its address and under its name, before anybody misses that. */
    @Test
    void shouldFormOneClusterInBothOrdersOfUpgrade() {
        cluster = VirtualCluster.builder().nodes(3).keys(key).start();
        join("old0", "10.9.9.1:7946");
        join("old1", "10.9.9.2:7946");
        assertOneCluster(5, "both kinds");
        cluster.crash("n2");
        final VirtualMember older = join("n2", cluster.node("n2").address().toString());
        assertOneCluster(5, "one went back");
        older.kill();
        released.remove(older);
        cluster.restart("n2");
        assertOneCluster(5, "and was upgraded again");
    }
}

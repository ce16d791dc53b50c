package io.gossip.core.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.MembershipMode;
import io.gossip.NodeConfig;
import io.gossip.StoreKey;
import io.gossip.core.fixture.Cluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that have written for years, where packets have 32 bits of a version, and beyond. */
class LongLivedOwnerTest {
    private static final StoreKey<String> KEY = StoreKey.utf8("key");

    private final Net net = new Net();

    private static NodeConfig config(final int n) {
        return Cluster.config(n).membershipMode(MembershipMode.OPEN).build();
    }

    private void awaitAt(final List<Net.Peer> peers, final Net.Peer owner, final String value) {
        assertTrue(
                net.runUntil(
                        Duration.ofSeconds(2),
                        () -> peers.stream()
                                .allMatch(peer -> value.equals(
                                        peer.node.store().value(owner.id(), KEY).orElse(null)))),
                value);
    }

    @ParameterizedTest
    @ValueSource(longs = {(1L << 20) + 1, (1L << 31) - 4, (1L << 32) - 4, (1L << 33) - 4, 1L << 60})
    void shouldBeSeenByAllAtOnceWhateverTheNumberOfTheWrite(final long version) {
        final Net.Peer owner = net.create(0, config(0), KEY, version);
        net.start(owner);
        final Net.Peer first = net.start(1, config(1), 0);
        final Net.Peer second = net.start(2, config(2), 0);
        final List<Net.Peer> others = List.of(first, second);
        awaitAt(others, owner, "\0");
        for (int i = 0; i < 4; i++) {
            owner.node.store().updateSelf(KEY, "rumor" + i);
            awaitAt(others, owner, "rumor" + i);
            owner.node.store().updateSelf(KEY, "x".repeat(600) + i);
            awaitAt(others, owner, "x".repeat(600) + i);
            net.cut(owner, second);
            owner.node.store().updateSelf(KEY, "missed" + i);
            net.run(Duration.ofMillis(20));
            net.cut.clear();
            awaitAt(others, owner, "missed" + i);
        }
        final Net.Peer late = net.start(3, config(3), 1);
        awaitAt(List.of(late), owner, "missed3");
        assertEquals(version + 12, owner.node.store().localNodeInfo(owner.id()).version());
    }
}

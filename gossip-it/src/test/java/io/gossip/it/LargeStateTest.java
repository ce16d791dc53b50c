package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Bulk transfers and restarts over real sockets. */
@Tag("long")
@Timeout(120)
class LargeStateTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final StoreKey<Long> LAST = StoreKey.int64("last");

    private static Gossiper node(final String id) {
        return Gossiper.node(id).transport("udp").bind("127.0.0.1:0").build();
    }

    private static byte[] value(final int key) {
        final byte[] value = new byte[key % 50 == 0 ? 60_000 : 1_000];
        new Random(key).nextBytes(value);
        return value;
    }

    private static void awaitLast(final List<Gossiper> nodes, final long version) {
        for (final Gossiper node : nodes) {
            assertTrue(node.await(
                    seen -> seen.values(LAST).values().stream()
                                    .filter(last -> last == version)
                                    .count()
                            == nodes.size(),
                    LIMIT));
        }
    }

    @Test
    void shouldReplicateLargeRecordsIntact() {
        try (Gossiper a = node("a");
                Gossiper b = node("b");
                Gossiper c = node("c")) {
            a.start();
            b.start(a.address());
            c.start(a.address());
            for (final Gossiper node : List.of(a, b, c)) {
                for (int key = 0; key < 500; key++) {
                    node.updateSelf(StoreKey.bytes("k" + key), value(key));
                }
                node.updateSelf(LAST, 1L);
            }

            awaitLast(List.of(a, b, c), 1);

            for (int key = 0; key < 500; key++) {
                assertArrayEquals(
                        value(key), c.values(StoreKey.bytes("k" + key)).get(NodeId.of("b")));
            }
        }
    }

    /** The first node never had a seed, so it can only return through the members that it knew. */
    @Test
    void shouldRejoinFormerSeedsAndMembersWhenRestartedWithoutSeeds() {
        try (Gossiper first = node("first");
                Gossiper second = node("second")) {
            first.start();
            second.start(first.address());
            final List<Gossiper> nodes = List.of(first, second);
            long version = 0;
            nodes.forEach(node -> node.updateSelf(LAST, 0L));
            awaitLast(nodes, version);

            for (final Gossiper restarted : List.of(second, first, second)) {
                restarted.stop(Duration.ofSeconds(4));
                restarted.start();
                version++;
                for (final Gossiper node : nodes) {
                    node.updateSelf(LAST, version);
                }

                awaitLast(nodes, version);
            }
        }
    }
}

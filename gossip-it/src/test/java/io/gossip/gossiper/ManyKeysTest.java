package io.gossip.gossiper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.ValueHandle;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A record of 10,000 keys on real nodes with a journal. */
@Tag("long")
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@ExtendWith(UdpByDefault.class)
class ManyKeysTest {
    private static final int KEYS = 10_000;
    private static final NodeId OWNER = NodeId.of("owner");
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final List<StoreKey<Long>> keys = IntStream.range(0, KEYS)
            .mapToObj(i -> StoreKey.int64("partition" + i))
            .toList();

    private static GossiperBuilder node(final String id) {
        return Gossiper.node(id)
                .bind("127.0.0.1:0")
                .limits(StoreLimits.defaults().withMaxKeysPerOwner(KEYS));
    }

    @Test
    void shouldLoadOverwriteDeleteReplicateAndRestart(@TempDir final Path directory) {
        try (Gossiper peer = node("peer").build()) {
            peer.start();
            final ValueHandle<Long> last = peer.handle(OWNER, keys.get(KEYS - 1));
            try (Gossiper owner = node("owner").durableDirectory(directory).build()) {
                keys.forEach(key -> owner.updateSelf(key, 1));
                owner.start(peer.address());
                assertTrue(peer.await(store -> last.getLong(0) == 1, TIMEOUT));
                assertEquals(KEYS, peer.storeKeys().size());
                for (int i = 0; i < KEYS; i++) {
                    if (i % 2 == 0) {
                        owner.removeSelf(keys.get(i));
                    } else {
                        owner.updateSelf(keys.get(i), (long) i, Duration.ofHours(1));
                    }
                }
                assertTrue(peer.await(store -> last.getLong(0) == KEYS - 1, TIMEOUT));
                assertOddKeysRemain(peer);
            }
            try (Gossiper owner = node("owner").durableDirectory(directory).build()) {
                assertOddKeysRemain(owner);
                owner.updateSelf(StoreKey.int64("restarted"), 1);
                owner.start(peer.address());
                assertTrue(peer.await(
                        store -> store.value(OWNER, StoreKey.int64("restarted")).isPresent(), TIMEOUT));
                assertOddKeysRemain(peer);
                assertEquals(KEYS - 1, last.getLong(0));
            }
        }
    }

    private void assertOddKeysRemain(final Gossiper node) {
        for (int i = 0; i < KEYS; i++) {
            assertEquals(i % 2 == 0 ? Optional.empty() : Optional.of((long) i), node.value(OWNER, keys.get(i)));
        }
    }
}

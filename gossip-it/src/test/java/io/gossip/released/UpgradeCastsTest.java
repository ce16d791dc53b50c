package io.gossip.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.Gossiper;
import io.gossip.StoreKey;
import io.gossip.ValueCodec;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** Compiles and runs the forms that docs/earlier-builds.md gives for calls that the primitive overloads of {@code updateSelf} made ambiguous. */
class UpgradeCastsTest {
    @SuppressWarnings("unchecked")
    private static <V> StoreKey<V> inferredKey() {
        return (StoreKey<V>) StoreKey.of("port", ValueCodec.<Integer>text(String::valueOf, Integer::valueOf));
    }

    @Test
    void shouldSelectTheGenericOverload() {
        final StoreKey<Long> key = StoreKey.int64("count");
        final List<Long> counts = List.of(2L, 3L);
        try (Gossiper node = Gossiper.node("a").build()) {
            node.updateSelf(key, (Long) (counts.isEmpty() ? 0L : Collections.max(counts)));
            assertEquals(3L, node.value(node.nodeId(), key).orElseThrow());
            node.updateSelf(key, (Long)
                    switch (counts.size()) {
                        case 0 -> 0L;
                        default -> counts.get(0);
                    });
            assertEquals(2L, node.value(node.nodeId(), key).orElseThrow());
            final BiConsumer<StoreKey<Long>, Long> writer = (name, value) -> node.updateSelf(name, value);
            writer.accept(key, 1L);
            assertEquals(1L, node.value(node.nodeId(), key).orElseThrow());
            node.updateSelf(inferredKey(), (Integer) 8080);
            assertEquals(8080, node.value(node.nodeId(), inferredKey()).orElseThrow());
        }
    }
}

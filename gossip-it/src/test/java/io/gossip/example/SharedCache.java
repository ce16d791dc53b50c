package io.gossip.example;

import io.gossip.BackPressureException;
import io.gossip.Gossiper;
import io.gossip.Message;
import io.gossip.MessageListener;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.Topic;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** A local cache whose entries any node can invalidate on all nodes. Thread-safe. */
final class SharedCache implements MessageListener<String> {
    private static final Topic<String> STALE = Topic.utf8("stale");

    /** A change of this value invalidates all entries. Unlike an event, a write needs no free slot. */
    private static final StoreKey<Long> FLUSHES = StoreKey.int64("cache-flushes");

    private final Map<String, String> entries = new ConcurrentHashMap<>();
    private final AtomicLong flushes = new AtomicLong();
    private final Gossiper node;

    SharedCache(final Gossiper node) {
        this.node = node;
        node.messenger().subscribe(STALE, this);
        // Changes of membership clear the cache too: a member may have failed before it sent its last invalidations.
        node.subscribe(event -> entries.clear(), FLUSHES);
    }

    String get(final String key, final Function<String, String> source) {
        return entries.computeIfAbsent(key, source);
    }

    /** Invalidates an entry without waiting for the network. Call this after the source has changed. */
    void changed(final String key) {
        entries.remove(key);
        try {
            node.messenger().publish(STALE, key);
        } catch (final BackPressureException full) {
            node.updateSelf(FLUSHES, flushes.incrementAndGet());
        }
    }

    @Override
    public void onMessage(final Message<String> message) {
        entries.remove(message.value());
    }

    @Override
    public void onMissed(final NodeId from, final long atMost) {
        entries.clear();
    }
}

package io.gossip.example;

import io.gossip.Message;
import io.gossip.MessageListener;
import io.gossip.Messenger;
import io.gossip.NodeId;
import io.gossip.Topic;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** What was looked up once, until somebody says that it is stale. */
final class SharedCache implements MessageListener<String> {
    static final Topic<String> STALE = Topic.utf8("stale");

    private final Map<String, String> entries = new ConcurrentHashMap<>();
    private final Messenger messenger;

    SharedCache(final Messenger messenger) {
        this.messenger = messenger;
        messenger.subscribe(STALE, this);
    }

    String get(final String key, final Function<String, String> source) {
        return entries.computeIfAbsent(key, source);
    }

    void changed(final String key) {
        messenger.publish(STALE, key);
    }

    @Override
    public void onMessage(final Message<String> message) {
        entries.remove(message.value());
    }

    @Override
    public void onMissed(final NodeId from, final long atMost) {
        entries.clear(); // any of them may be stale
    }
}

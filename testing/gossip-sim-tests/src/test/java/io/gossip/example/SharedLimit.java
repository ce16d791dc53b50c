package io.gossip.example;

import io.gossip.GossipStore;
import io.gossip.Message;
import io.gossip.MessageListener;
import io.gossip.Messenger;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.Topic;

/** A setting that any node can change for all. */
final class SharedLimit implements MessageListener<String> {
    static final StoreKey<Long> LIMIT = StoreKey.int64("limit");
    static final Topic<String> RELOAD = Topic.utf8("reload");

    private final GossipStore store;
    private volatile long limit;

    SharedLimit(final GossipStore store, final Messenger messenger) {
        this.store = store;
        messenger.subscribe(RELOAD, this);
    }

    void change(final long value) {
        store.updateSelf(batch -> batch.put(LIMIT, value).publish(RELOAD, "limit"));
    }

    @Override
    public void onMessage(final Message<String> message) {
        limit = store.value(message.from(), LIMIT).orElseThrow();
    }

    @Override
    public void onMissed(final NodeId from, final long atMost) {
        store.value(from, LIMIT).ifPresent(value -> limit = value);
    }

    long limit() {
        return limit;
    }
}

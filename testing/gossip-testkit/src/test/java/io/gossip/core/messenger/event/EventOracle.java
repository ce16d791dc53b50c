package io.gossip.core.messenger.event;

import io.gossip.Generation;
import io.gossip.Message;
import io.gossip.MessageListener;
import io.gossip.NodeId;
import io.gossip.StoreLimits;
import io.gossip.Topic;
import io.gossip.core.callback.ListenerScheduler;
import io.gossip.core.counters.NodeCounters;
import io.gossip.store.ChunkBuffer;
import io.gossip.store.KeyedHash;
import io.gossip.store.MergeOutcome;
import io.gossip.store.OwnerDigest;
import io.gossip.store.OwnerStore;
import java.util.OptionalLong;

/**
 * A node that listens to one publisher, and the oracle of what it hears: whatever was heard or told as missed adds up to the number of the
 * last event, from the moment on at which the node knew the publisher.
 */
final class EventOracle implements MessageListener<Long> {
    private static final int MAX_OWNERS = 10;

    private final NodeId publisher;
    private final long publisherHash;
    private final OwnerStore store;
    private final TopicDispatcher dispatcher;
    private final InitialSyncTracker initialSync;
    private final OwnerDigest digest = new OwnerDigest();
    /** How many events it has heard, missed, or not to hear since they were there before. */
    private long accounted;

    private long heard;
    private long missed;
    private String mistake;

    EventOracle(final String id, final NodeId publisher, final KeyedHash hash, final InitialSyncTracker initialSync) {
        this.publisher = publisher;
        this.publisherHash = hash.of(publisher);
        this.initialSync = initialSync;
        store = OwnerStore.create(NodeId.of(id), new Generation(1, 1), hash, StoreLimits.defaults(), 0);
        store.replica().hold(publisher);
        dispatcher = new TopicDispatcher(
                store.self(),
                store.reader(),
                new ListenerScheduler(new NodeCounters()),
                MAX_OWNERS,
                shown -> true,
                () -> {});
        dispatcher.subscribe(TopicFilter.of(Topic.int64(EventRun.TOPIC)), this, false);
    }

    /** It joins, and soon has what there was before. */
    void join(final ChunkBuffer whole, final long published, final long joinNs, final long nowNs) {
        initialSync.onMember(joinNs);
        accounted = published;
        merge(whole, nowNs);
    }

    void merge(final ChunkBuffer chunk, final long nowNs) {
        if (store.replica().merge(chunk) == MergeOutcome.PUBLISHED) {
            final EventReader.Retained retained = initialSync.isOver(nowNs) ? null : dispatcher.holdOrNull(publisher);
            if (retained != null) {
                dispatcher.release(publisher, retained, OptionalLong.of(accounted));
            }
            dispatcher.read(publisher);
            dispatcher.deliver();
        }
    }

    /** @return what it has, and so what it lacks */
    OwnerDigest digest() {
        store.replica().digest(publisherHash, digest);
        return digest;
    }

    OwnerStore store() {
        return store;
    }

    @Override
    public void onMessage(final Message<Long> message) {
        accounted++;
        heard++;
        if (message.number() != accounted || message.value() != accounted) {
            note("event " + message.number() + " with value " + message.value() + " is number " + accounted + " here");
        }
    }

    @Override
    public void onMissed(final NodeId from, final long atMost) {
        accounted += atMost;
        missed += atMost;
        // Before the first event, a new generation cannot be told from a restart.
        if (atMost == 0 && accounted > 0) {
            note("another process after " + accounted);
        }
    }

    private void note(final String what) {
        mistake = mistake == null ? what : mistake;
    }

    /** @return null, or what is wrong when it has everything */
    String mistakeAtEnd(final long published) {
        if (accounted != published) {
            note("knows of " + accounted + " events of " + published);
        }
        return mistake;
    }

    long heard() {
        return heard;
    }

    long missed() {
        return missed;
    }
}

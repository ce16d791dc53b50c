package io.gossip.core.messenger.event;

import io.gossip.core.callback.CopyOnWriteArray;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The open subscriptions of a node, indexed by topic. Thread-safe. The arrays returned are in the order of subscription, and must not be
 * modified.
 */
final class TopicSubscriptions {
    static final MessageSubscription<?>[] NONE = new MessageSubscription<?>[0];

    private final Map<ByteBuffer, CopyOnWriteArray<MessageSubscription<?>>> byTopic = new ConcurrentHashMap<>();
    private final CopyOnWriteArray<MessageSubscription<?>> ofAllTopics = new CopyOnWriteArray<>(NONE);
    private final Set<MessageSubscription<?>> all = new LinkedHashSet<>();

    /** Null after a change, so that opening many subscriptions does not copy the array each time. */
    private MessageSubscription<?>[] snapshot;

    private volatile boolean isEmpty = true;
    private volatile long lastSequence;

    boolean isEmpty() {
        return isEmpty;
    }

    /** Returns the {@link MessageSubscription#sequence} of the subscription that was added last, or 0. */
    long lastSequence() {
        return lastSequence;
    }

    synchronized void add(final MessageSubscription<?> subscription) {
        snapshot = null;
        all.add(subscription);
        final byte[] topic = subscription.topicOrNull();
        if (topic == null) {
            ofAllTopics.add(subscription);
        } else {
            final ByteBuffer key = ByteBuffer.wrap(topic);
            byTopic.putIfAbsent(key, new CopyOnWriteArray<>(NONE));
            byTopic.get(key).add(subscription);
        }
        lastSequence = subscription.sequence;
        isEmpty = false;
    }

    /** Removes a subscription if it is present. */
    synchronized void remove(final MessageSubscription<?> subscription) {
        snapshot = null;
        all.remove(subscription);
        isEmpty = all.isEmpty();
        final byte[] topic = subscription.topicOrNull();
        if (topic == null) {
            ofAllTopics.remove(subscription);
        } else {
            byTopic.computeIfPresent(ByteBuffer.wrap(topic), (key, ofTopic) -> {
                ofTopic.remove(subscription);
                return ofTopic.snapshot().length == 0 ? null : ofTopic;
            });
        }
    }

    synchronized MessageSubscription<?>[] all() {
        if (snapshot == null) {
            snapshot = all.toArray(NONE);
        }
        return snapshot;
    }

    /** Returns the subscriptions that include a topic, whose name is in UTF-8. Takes no lock. */
    MessageSubscription<?>[] of(final byte[] topic) {
        final CopyOnWriteArray<MessageSubscription<?>> ofTopic = byTopic.get(ByteBuffer.wrap(topic));
        final MessageSubscription<?>[] named = ofTopic == null ? NONE : ofTopic.snapshot();
        final MessageSubscription<?>[] unnamed = ofAllTopics.snapshot();
        if (named.length == 0 || unnamed.length == 0) {
            return named.length == 0 ? unnamed : named;
        }
        final MessageSubscription<?>[] both = Arrays.copyOf(named, named.length + unnamed.length);
        System.arraycopy(unnamed, 0, both, named.length, unnamed.length);
        Arrays.sort(both);
        return both;
    }
}

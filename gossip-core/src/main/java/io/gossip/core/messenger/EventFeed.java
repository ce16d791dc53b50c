package io.gossip.core.messenger;

import io.gossip.Message;
import io.gossip.MessageListener;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.Topic;
import io.gossip.core.callback.Encoding;

/**
 * Decodes what one listener wants to hear, and tells it. Called by one thread at a time, but for {@link #isOf}.
 *
 * @param <T> type of the values
 */
final class EventFeed<T> {
    private final Interest<T> interest;
    private final MessageListener<T> listener;
    private final MessageDispatch dispatch;
    private long missed;

    EventFeed(final Interest<T> interest, final MessageListener<T> listener, final MessageDispatch dispatch) {
        this.interest = interest;
        this.listener = listener;
        this.dispatch = dispatch;
    }

    /** @param count of events that nobody can tell any more, 0 when it is not known */
    void miss(final NodeId owner, final long count) {
        missed += Math.max(1, count);
        dispatch.counters.add(NodeCounter.EVENTS_MISSED, Math.max(1, count));
        try {
            listener.onMissed(owner, count);
        } catch (final Throwable e) {
            dispatch.onFailure(e);
        }
    }

    /** @return whether it is about what is listened to */
    boolean isOf(final byte[] topic) {
        return interest.includes(topic);
    }

    /**
     * @param name of the topic
     * @param number 0 for what is no event
     */
    void tell(final NodeId owner, final byte[] name, final byte[] bytes, final long number, final boolean isEarlier) {
        final Topic<T> topic;
        final T value;
        try {
            topic = interest.topicOf(name);
            value = Encoding.decode(topic.codec(), bytes);
        } catch (final RuntimeException e) {
            dispatch.counters.increment(NodeCounter.VALUES_UNDECODED);
            return;
        }
        if (number > 0) {
            dispatch.counters.increment(NodeCounter.EVENTS_HEARD);
        }
        try {
            listener.onMessage(new Message<>(owner, topic, value, number, isEarlier));
        } catch (final Throwable e) {
            dispatch.onFailure(e);
        }
    }

    /** @return how many it was told to have missed */
    long missed() {
        return missed;
    }
}

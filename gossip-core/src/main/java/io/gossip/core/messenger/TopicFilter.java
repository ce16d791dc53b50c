package io.gossip.core.messenger;

import io.gossip.Topic;
import io.gossip.ValueCodec;
import io.gossip.spi.Arguments;
import io.gossip.spi.NioBuffer;
import java.util.Arrays;
import java.util.function.Function;

/**
 * What a listener wants to hear of: one topic, or all of them as bytes. Immutable.
 *
 * @param <T> type of the values
 */
final class TopicFilter<T> {
    private static final ValueCodec<String> TEXT = ValueCodec.utf8();

    /** In UTF-8; null for all. */
    private final byte[] name;

    private final Function<byte[], Topic<T>> topics;

    private TopicFilter(final byte[] name, final Function<byte[], Topic<T>> topics) {
        this.name = name;
        this.topics = topics;
    }

    static <T> TopicFilter<T> of(final Topic<T> topic) {
        return new TopicFilter<>(Arguments.notNull(topic, "topic").toUtf8(), found -> topic);
    }

    static TopicFilter<byte[]> all() {
        return new TopicFilter<>(null, found -> Topic.bytes(TEXT.decode(NioBuffer.wrapping(found), 0, found.length)));
    }

    /** @return whether a topic of that name is wanted */
    boolean includes(final byte[] topic) {
        return name == null || Arrays.equals(name, topic);
    }

    /**
     * @param found name of a topic that is wanted
     * @return the topic
     * @throws io.gossip.GossipException when it can be none: a peer may write anything
     */
    Topic<T> topicOf(final byte[] found) {
        return topics.apply(found);
    }
}

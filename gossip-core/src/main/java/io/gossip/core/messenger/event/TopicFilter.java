package io.gossip.core.messenger.event;

import io.gossip.Topic;
import io.gossip.ValueCodec;
import io.gossip.spi.Arguments;
import io.gossip.spi.NioBuffer;
import java.util.Arrays;
import java.util.function.Function;

/**
 * Selects the topics of a subscription: either one typed topic, or all topics as bytes. Immutable.
 *
 * @param <T> the type of the values
 */
public final class TopicFilter<T> {
    private static final ValueCodec<String> TEXT = ValueCodec.utf8();

    /** The name in UTF-8, or null for all topics. */
    private final byte[] name;

    private final Function<byte[], Topic<T>> topics;

    private TopicFilter(final byte[] name, final Function<byte[], Topic<T>> topics) {
        this.name = name;
        this.topics = topics;
    }

    /** Selects one topic. */
    public static <T> TopicFilter<T> of(final Topic<T> topic) {
        return new TopicFilter<>(Arguments.notNull(topic, "topic").toUtf8(), found -> topic);
    }

    /** Selects all topics. */
    public static TopicFilter<byte[]> all() {
        return new TopicFilter<>(null, found -> Topic.bytes(TEXT.decode(NioBuffer.wrapping(found), 0, found.length)));
    }

    /** Returns the name of the topic in UTF-8, or null for all topics. The caller must not modify it. */
    byte[] nameOrNull() {
        return name;
    }

    boolean includes(final byte[] topic) {
        return name == null || Arrays.equals(name, topic);
    }

    /**
     * Returns the topic for a name that this filter includes.
     *
     * @throws io.gossip.GossipException if a peer has sent an invalid name
     */
    Topic<T> topicOf(final byte[] found) {
        return topics.apply(found);
    }
}

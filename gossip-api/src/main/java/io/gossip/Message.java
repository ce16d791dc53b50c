package io.gossip;

import io.gossip.spi.Arguments;

/**
 * An event that a member has published.
 *
 * @param from the publisher
 * @param topic the topic
 * @param value the payload
 * @param number the publisher's sequence number, which starts at 1 and is consecutive across all topics
 * @param isEarlier whether it was published before this node knew the publisher
 * @param <T> the payload type
 */
public record Message<T>(NodeId from, Topic<T> topic, T value, long number, boolean isEarlier) implements PlainData {
    /** @throws InvalidValueException if a component is null */
    public Message {
        Arguments.notNull(from, "from");
        Arguments.notNull(topic, "topic");
        Arguments.notNull(value, "value");
    }
}

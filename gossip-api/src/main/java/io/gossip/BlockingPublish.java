package io.gossip;

import io.gossip.spi.Arguments;
import java.time.Duration;

/** One call of {@link Gossiper#publishBlocking}. It retries the publish whenever the node has made progress. */
final class BlockingPublish<T> {
    private static final Duration MAX_TIMEOUT = Duration.ofDays(365);

    private final Messenger messenger;
    private final Topic<T> topic;
    private final T value;
    /** The event's sequence number, or 0 until it is published. */
    private long number;

    private BlockingPublish(final Messenger messenger, final Topic<T> topic, final T value) {
        this.messenger = messenger;
        this.topic = topic;
        this.value = value;
    }

    static <T> long run(final Gossiper node, final Topic<T> topic, final T value, final Duration timeout) {
        Arguments.inRange(timeout, Duration.ZERO, MAX_TIMEOUT, "timeout");
        if (Arguments.notNull(topic, "topic").codec() instanceof TextCodec<T> codec) {
            return run(node, Topic.utf8(topic.name()), codec.toText(value), timeout);
        }
        if (topic.codec() instanceof BinaryCodec<T> codec) {
            return run(node, Topic.bytes(topic.name()), codec.toBytes(value), timeout);
        }
        final BlockingPublish<T> call = new BlockingPublish<>(node.messenger(), topic, value);
        // If the wait fails, a last attempt throws the exception that explains why.
        return node.await(store -> call.tryPublish(), timeout) ? call.number : call.messenger.publish(topic, value);
    }

    /** Publishes at most once, because {@link Gossiper#await} may test its condition again after it has held. */
    private boolean tryPublish() {
        try {
            if (number == 0) {
                number = messenger.publish(topic, value);
            }
            return true;
        } catch (final BackPressureException full) {
            return false;
        }
    }
}

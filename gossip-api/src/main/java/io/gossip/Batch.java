package io.gossip;

import java.time.Duration;

/**
 * Writes that become visible together, here and on every peer: no reader ever sees some of them. Valid only inside the
 * call that handed it out. Later writes of one key replace earlier ones of the same batch.
 */
public interface Batch {
    /**
     * Writes a value.
     *
     * @param key the key
     * @param value its value, not null
     * @param <T> type of the value
     * @return this
     * @throws InvalidValueException when an argument is null or the batch is over
     * @throws LimitExceededException when the encoded value is longer than the limit
     */
    <T> Batch put(StoreKey<T> key, T value);

    /**
     * Writes a {@code long}. With the codec {@link ValueCodec#int64} it is not boxed.
     *
     * @param key the key
     * @param value the value
     * @return this
     * @throws InvalidValueException if the key is null or the batch is over
     * @throws LimitExceededException if the encoded value is longer than the limit
     */
    default Batch putLong(final StoreKey<Long> key, final long value) {
        return put(key, value);
    }

    /**
     * Writes a {@code double}. With the codec {@link ValueCodec#float64} it is not boxed.
     *
     * @param key the key
     * @param value the value
     * @return this
     * @throws InvalidValueException if the key is null or the batch is over
     * @throws LimitExceededException if the encoded value is longer than the limit
     */
    default Batch putDouble(final StoreKey<Double> key, final double value) {
        return put(key, value);
    }

    /**
     * Writes a value that ends by itself.
     *
     * @param key the key
     * @param value its value, not null
     * @param ttl time after which this node deletes it, as in {@link GossipStore#updateSelf(StoreKey, Object, Duration)}
     * @param <T> type of the value
     * @return this
     * @throws InvalidValueException when an argument is null, the time out of range, or the batch is over
     * @throws LimitExceededException when the encoded value is longer than the limit
     */
    <T> Batch put(StoreKey<T> key, T value, Duration ttl);

    /**
     * Deletes a key.
     *
     * @param key the key to delete; no effect when this node has no such key
     * @return this
     * @throws InvalidValueException when the key is null or the batch is over
     */
    Batch remove(StoreKey<?> key);

    /**
     * Publishes an event together with the writes of this batch: a member that receives it can read them. See {@link Messenger#publish}.
     *
     * @param topic on what
     * @param value what
     * @param <T> type of the value
     * @return this
     * @throws InvalidValueException when an argument is null or the batch is over
     * @throws LimitExceededException when the value is too long
     */
    default <T> Batch publish(final Topic<T> topic, final T value) {
        throw new UnsupportedOperationException("this implementation does not support events, topic=" + topic
                + " class=" + getClass().getName());
    }
}

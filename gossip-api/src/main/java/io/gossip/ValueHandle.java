package io.gossip;

import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads one key of one node repeatedly, without looking either up again and without allocating. Each call returns what
 * {@link GossipStore#value} would return at that moment. The handle stays valid while the node joins, restarts or leaves,
 * and it does not need to be closed.
 *
 * <p>Reads are lock-free and never wait for a writer. A handle keeps a copy of the last value, so it is <b>not
 * thread-safe</b>: create one for each reading thread.
 *
 * @param <T> type of the value
 * @see GossipStore#handle
 */
@NullMarked
@SuppressWarnings("exports") // Applications compile without the nullness annotations.
public interface ValueHandle<T> {
    /** Returned by {@link #getBytes} if there is no value. */
    int ABSENT = -1;

    /**
     * Reads the value of a {@code StoreKey<Long>}. Allocates nothing if its codec is {@link ValueCodec#int64}.
     *
     * @param absent returned if the node is not shown or has no such key
     * @return the value, or {@code absent}
     * @throws CodecException if the bytes do not decode
     * @throws InvalidValueException if the values of the key are not of type {@code Long}
     */
    long getLong(long absent);

    /**
     * Reads the value of a {@code StoreKey<Double>}. Allocates nothing if its codec is {@link ValueCodec#float64}.
     *
     * @param absent returned if the node is not shown or has no such key
     * @return the value, or {@code absent}
     * @throws CodecException if the bytes do not decode
     * @throws InvalidValueException if the values of the key are not of type {@code Double}
     */
    double getDouble(double absent);

    /**
     * Copies the encoded value into a buffer.
     *
     * @param destination receives the bytes; an expandable buffer grows as needed
     * @param offset where to put them
     * @return the length of the value, or {@link #ABSENT} if the node is not shown or has no such key
     * @throws InvalidValueException if the buffer is null or the value does not fit; nothing is copied
     */
    int getBytes(MutableDirectBuffer destination, int offset);

    /**
     * Decodes the value into an existing object, if the key's codec {@linkplain ValueCodec#decodeUsing supports that}.
     * Other codecs return a new object.
     *
     * @param reused the object to overwrite; its state is undefined if decoding fails
     * @return the value, or null if the node is not shown or has no such key
     * @throws CodecException if the bytes do not decode
     * @throws InvalidValueException if {@code reused} is null
     */
    @Nullable
    T getUsing(T reused);
}

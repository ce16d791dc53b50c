package io.gossip;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/**
 * Collects the responses to a query that was sent to several members. By the timeout, each member has either responded or is {@linkplain
 * #missing missing}. Thread-safe and non-blocking.
 *
 * <p>The futures of one object complete one after the other, so an action that depends on one of them must not wait for another.
 *
 * @param <A> the response type
 */
public interface Answers<A> extends AutoCloseable {
    /**
     * Passes each response to a consumer, starting with those that have already arrived.
     *
     * @param consumer called serially, once for each response, on the threads that complete the futures
     * @throws InvalidValueException if it is null
     */
    void forEach(BiConsumer<? super NodeId, ? super A> consumer);

    /**
     * {@return a future that completes with the responses once there are enough or no more can arrive; it never fails}
     *
     * @param count the number of responses to wait for, at least 1
     * @throws InvalidValueException if the count is less than 1
     */
    CompletableFuture<Map<NodeId, A>> first(int count);

    /** {@return a future that completes with the responses once no more can arrive; it never fails} */
    CompletableFuture<Map<NodeId, A>> all();

    /** {@return the members that have not responded, each with the reason; {@link NoAnswer#SILENT} if it may still respond} */
    Map<NodeId, NoAnswer> missing();

    /** Cancels the query, and notifies the members that are still processing it. Idempotent. */
    @Override
    void close();
}

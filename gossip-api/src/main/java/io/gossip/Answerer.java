package io.gossip;

/**
 * Handles queries from members. It is called serially on the listener executor, at most once for each query, and may respond later from
 * any thread. If it throws, the query is refused.
 *
 * @param <Q> the request type
 * @param <A> the response type
 */
@FunctionalInterface
public interface Answerer<Q, A> {
    /**
     * Called for each incoming query.
     *
     * @param asked the request, with the methods to respond
     */
    void onQuestion(Asked<Q, A> asked);
}

package io.gossip;

import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;

/**
 * Publishes events to all members, and sends direct messages and queries to individual ones. An event is replicated in the publisher's
 * record, so a member that receives it can read everything that the publisher wrote before.
 *
 * <p>Thread-safe and non-blocking. Listeners and query handlers run on the listener executor. They run on the protocol thread only if you
 * configure a direct {@link GossiperBuilder#listenerExecutor}.
 */
public interface Messenger {
    /**
     * Publishes an event to all members, including this node. Listeners receive each publisher's events once and in order, and are told
     * how many they have missed. To write keys atomically with the event, use {@link Batch#publish}.
     *
     * <p>If this node has already asked for acknowledgements, the message of a {@link BackPressureException} lists the members that have not
     * answered as {@code waitingFor}.
     *
     * @param topic the topic
     * @param value the payload
     * @param <T> the payload type
     * @return the event's sequence number, starting at 1
     * @throws InvalidValueException if an argument is null
     * @throws BackPressureException if earlier events still occupy the buffer; the event is not published. {@link
     *     Gossiper#publishBlocking} waits instead
     * @throws LimitExceededException if the value is too long
     * @throws LifecycleException if this node is not running
     */
    <T> long publish(Topic<T> topic, T value);

    /**
     * As {@link #subscribe}, but for all topics. This is useful for logs and bridges.
     *
     * @param listener receives the encoded payloads
     * @return the subscription
     * @throws InvalidValueException if it is null
     * @throws LifecycleException if the node is closed
     */
    Subscription subscribeToAll(MessageListener<byte[]> listener);

    /**
     * Subscribes to the future events of a topic. The node need not be running, and the subscription survives a stop and start.
     * A node that joins receives the events from its join on, which include all that a member publishes after it has seen the node up.
     *
     * <ul>
     *   <li>In MANAGED membership, the events of a member are delivered once this node has declared it. The listener then receives those that
     *       are still retained, and {@link MessageListener#onMissed} for the others.
     *   <li>A joining node asks the publishers which of the retained events preceded its join. If it cannot do so within 15 gossip rounds, or
     *       begins a new generation meanwhile, it skips them and calls {@code onMissed}.
     *   <li>If this node first meets a member long after its own join, for example when a partition heals, it receives all events that this
     *       member retains.
     * </ul>
     *
     * @param topic the topic
     * @param listener called until the subscription or the node is closed
     * @param <T> the payload type
     * @return the subscription
     * @throws InvalidValueException if an argument is null
     * @throws LifecycleException if the node is closed
     */
    <T> Subscription subscribe(Topic<T> topic, MessageListener<T> listener);

    /** As {@link #subscribe}, but begins with earlier events that members still hold, {@linkplain Message#isEarlier marked} as such. */
    <T> Subscription subscribeWithEarlier(Topic<T> topic, MessageListener<T> listener);

    /**
     * Sends a direct message to one member. Its {@link #subscribe subscribers} receive it at most once, unordered, with sequence number 0.
     *
     * <p>A node can lose the messages of its first round trip to each member after it has restarted with an explicit {@code generation}, or
     * without a journal and with a clock that was set back.
     *
     * @param node the recipient
     * @param topic the topic
     * @param value the payload
     * @param <T> the payload type
     * @return false if there is no capacity to send it; true does not guarantee delivery
     * @throws InvalidValueException if an argument is null
     * @throws LimitExceededException if the value is longer than {@link MessageLimits#maxLength}
     * @throws LifecycleException if this node is not running or not participating in the cluster
     */
    <T> boolean tell(NodeId node, Topic<T> topic, T value);

    /**
     * Sends a query to one member. Its {@link Answerer} is called at most once, even if packets are retransmitted.
     *
     * <p>Without a response, the future fails with a {@link NoAnswerException}; it does so at once if the member fails, leaves or
     * restarts. It fails with an {@link UnknownNodeException} if there is no such member, and with a {@link LifecycleException} if this
     * node is not running or not participating in the cluster. Cancelling the future notifies the member.
     *
     * @param node the recipient, which may be this node
     * @param question the query type
     * @param value the request
     * @param limit the timeout, 1 ms to 1 hour
     * @param <Q> the request type
     * @param <A> the response type
     * @return the response
     * @throws InvalidValueException if an argument is null or out of range
     * @throws LimitExceededException if the value is longer than {@link MessageLimits#maxLength}
     */
    <Q, A> CompletableFuture<A> ask(NodeId node, Question<Q, A> question, Q value, Duration limit);

    /**
     * Sends a query to several members, which you might select with {@link GossipStore#values}.
     *
     * @param nodes the recipients; one that is not a member is reported as {@linkplain Answers#missing missing} with {@link NoAnswer#LEFT}
     * @param question the query type
     * @param value the request
     * @param limit the timeout, 1 ms to 1 hour
     * @param <Q> the request type
     * @param <A> the response type
     * @return the collector of the responses
     * @throws InvalidValueException if an argument is null or out of range
     * @throws LimitExceededException if the value is longer than {@link MessageLimits#maxLength}
     * @throws LifecycleException if this node is not running or not participating in the cluster
     */
    <Q, A> Answers<A> askEach(Collection<NodeId> nodes, Question<Q, A> question, Q value, Duration limit);

    /** As {@link #askEach}, for all other members that are currently up. */
    <Q, A> Answers<A> askAll(Question<Q, A> question, Q value, Duration limit);

    /**
     * Registers the handler of a query type. The node need not be running, and the registration survives a stop and start.
     *
     * @param question the query type
     * @param answerer called for each query
     * @param <Q> the request type
     * @param <A> the response type
     * @return the registration
     * @throws InvalidValueException if an argument is null
     * @throws LifecycleException if the node is closed, or the query type already has a handler
     */
    <Q, A> Subscription answer(Question<Q, A> question, Answerer<Q, A> answerer);

    /**
     * Tracks which members have replicated everything that this node has written and published so far.
     *
     * <p>Only the members that are up at the call count. A member that leaves or fails no longer counts, even if it returns before the timeout.
     * If this node loses contact with most of the cluster, the fault may be its own, so the members that seem to have failed count as not reached.
     * If it may have been cut off before the call, also check {@link GossipStore#selfStatus}.
     *
     * @param limit the timeout, 1 ms to 1 hour
     * @return the progress, which is updated as members acknowledge
     * @throws InvalidValueException if the timeout is null or out of range
     * @throws LifecycleException if this node is not running or not participating in the cluster
     */
    Spread spread(Duration limit);
}

package io.gossip;

/**
 * Receives published events. It is called serially on the listener executor, in each publisher's order. An exception is counted, and ends
 * neither the node nor the subscription.
 *
 * @param <T> the payload type
 */
@FunctionalInterface
public interface MessageListener<T> {
    /**
     * Called once for each message on the topic.
     *
     * @param message the message
     */
    void onMessage(Message<T> message);

    /**
     * Reports that events were lost because this node was disconnected or the listener was too slow. It is also called if a node that
     * joins cannot find out whether a publisher's retained events preceded the join. It is called before the next event, and
     * as soon as a member has restarted without a leave that this node acknowledged, because that member may have published events unnoticed.
     *
     * @param from the publisher
     * @param atMost the maximum number of lost events on all topics; 0 if it is unknown because the publisher has restarted
     */
    default void onMissed(final NodeId from, final long atMost) {}
}

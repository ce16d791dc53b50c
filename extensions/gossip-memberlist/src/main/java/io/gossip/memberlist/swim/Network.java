package io.gossip.memberlist.swim;

import io.gossip.memberlist.wire.SwimEndpoint;

/** The way out, for the thread that drives a member. */
public interface Network {
    /** Sends a packet, which may get lost. */
    void send(SwimEndpoint to, byte[] packet);

    /**
     * Connects, sends a request and waits for the answer, without blocking.
     *
     * @param timeoutNs for all of it
     * @param handler called once, later
     */
    void exchange(SwimEndpoint to, byte[] request, long timeoutNs, AnswerHandler handler);

    /** Gets the answer of another member. */
    interface AnswerHandler {
        /**
         * @param answer a whole message; empty when there was none in time
         * @param length how many bytes of it count
         */
        void onAnswer(byte[] answer, int length, long nowNs);
    }
}

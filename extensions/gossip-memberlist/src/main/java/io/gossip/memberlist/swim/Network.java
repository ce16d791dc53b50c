package io.gossip.memberlist.swim;

import io.gossip.memberlist.wire.SwimEndpoint;

/** Sends the packets and stream requests of a {@link SwimNode}. Protocol thread only. */
public interface Network {
    /** Sends a packet, which may get lost. */
    void send(SwimEndpoint to, byte[] packet);

    /**
     * Sends a request over a new connection, without blocking.
     *
     * @param timeoutNs the timeout of the whole exchange
     * @param handler called exactly once, after this method has returned
     */
    void exchange(SwimEndpoint to, byte[] request, long timeoutNs, AnswerHandler handler);

    /** Receives the response to a request. */
    interface AnswerHandler {
        /** Called with the response in the first {@code length} bytes. They are empty or incomplete if the exchange failed. */
        void onAnswer(byte[] answer, int length, long nowNs);
    }
}

package io.gossip.memberlist;

/** Receives application messages in addition to membership changes. The rules of {@link MemberListener} apply. */
public interface MessageListener extends MemberListener {
    /**
     * Called for a direct message or a broadcast. A broadcast may be delivered more than once.
     *
     * @param message a copy of the payload, which the listener may keep
     */
    default void onMessage(final byte[] message) {}
}

package io.gossip.memberlist;

/** Called when members come or go, or send a message. As {@link MemberListener}. */
public interface MessageListener extends MemberListener {
    /**
     * A member has sent something, to this one or to all. A message to all may come more than once.
     *
     * @param message its own to keep
     */
    default void onMessage(final byte[] message) {}
}

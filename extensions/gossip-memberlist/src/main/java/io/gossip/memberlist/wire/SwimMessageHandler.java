package io.gossip.memberlist.wire;

/** Receives the messages of a packet. */
@FunctionalInterface
public interface SwimMessageHandler {
    /** Called for each decoded message. */
    void onMessage(SwimMessage message);
}

package io.gossip.memberlist.wire;

/** Receives the messages of a packet. */
@FunctionalInterface
public interface SwimMessageHandler {
    /** @param message one that may stand in a packet */
    void onMessage(SwimMessage message);
}

package io.gossip.memberlist.wire;

import java.util.List;

/** What members of a memberlist cluster tell each other in packets, and over connections where it says so. Numbers are 32 bits without a sign. */
public sealed interface SwimMessage {
    /**
     * Are you there? Also over a connection.
     *
     * @param sequence comes back with the answer
     * @param node whom it is meant for; empty for whoever gets it
     * @param source where the answer goes; where the ping came from, if it does not say
     * @param sourceNode who asks; may be empty
     */
    record Ping(long sequence, String node, SwimEndpoint source, String sourceNode) implements SwimMessage {}

    /**
     * Ask another one for me.
     *
     * @param sequence comes back with the answer
     * @param node who does not answer the sender
     * @param target where that one is
     * @param nack whether the sender wants to hear of it when that one does not answer
     * @param source as for a ping
     * @param sourceNode as for a ping
     */
    record IndirectPing(
            long sequence, String node, SwimEndpoint target, boolean nack, SwimEndpoint source, String sourceNode)
            implements SwimMessage {}

    /**
     * The answer to a ping. Also over a connection.
     *
     * @param payload of the layer above
     */
    record Ack(long sequence, Bytes payload) implements SwimMessage {}

    /** The one you asked me for does not answer me either; but I am well. */
    record Nack(long sequence) implements SwimMessage {}

    /**
     * Somebody does not answer.
     *
     * @param from who says so
     */
    record Suspect(long incarnation, String node, String from) implements SwimMessage {}

    /**
     * Somebody is there.
     *
     * @param meta of the layer above, at most {@value SwimMemberState#MAX_META_LENGTH} bytes
     * @param versions lowest, highest and current version of the protocol, and the same of the layer above
     */
    record Alive(long incarnation, String node, SwimEndpoint endpoint, Bytes meta, Bytes versions)
            implements SwimMessage {}

    /**
     * Somebody is gone.
     *
     * @param from who says so; the node itself when it leaves
     */
    record Dead(long incarnation, String node, String from) implements SwimMessage {}

    /**
     * A message of the layer above. Also over a connection.
     *
     * @param body all that it says
     */
    record User(Bytes body) implements SwimMessage {}

    /**
     * All that a member knows; the other side answers with the same. Over connections only.
     *
     * @param join whether the sender wants to become a member
     * @param members as the sender sees them, itself among them
     * @param userState of the layer above
     */
    record PushPull(boolean join, List<SwimMemberState> members, Bytes userState) implements SwimMessage {
        public PushPull {
            members = List.copyOf(members);
        }
    }

    /** The answer to what could not be read; over connections only. */
    record Refusal(String error) implements SwimMessage {}
}

package io.gossip.memberlist.wire;

import java.util.List;

/** The messages of the memberlist protocol. They are sent over UDP unless stated otherwise. Numbers are unsigned 32-bit integers. */
public sealed interface SwimMessage {
    /**
     * A direct probe, over UDP or TCP.
     *
     * @param sequence echoed in the ack
     * @param node the name of the target, or empty for any receiver
     * @param source the address for the ack; if unspecified, the source of the packet
     * @param sourceNode the name of the sender, which may be empty
     */
    record Ping(long sequence, String node, SwimEndpoint source, String sourceNode) implements SwimMessage {}

    /**
     * A request to probe another member.
     *
     * @param sequence echoed in the ack or nack
     * @param node the name of the member to probe
     * @param target the address of that member
     * @param nack whether the sender wants a nack if the probe fails
     * @param source as for a ping
     * @param sourceNode as for a ping
     */
    record IndirectPing(
            long sequence, String node, SwimEndpoint target, boolean nack, SwimEndpoint source, String sourceNode)
            implements SwimMessage {}

    /**
     * The response to a ping, over UDP or TCP.
     *
     * @param payload data of the sender's layer
     */
    record Ack(long sequence, Bytes payload) implements SwimMessage {}

    /** Reports that an indirect probe has failed, which shows that the relay itself is reachable. */
    record Nack(long sequence) implements SwimMessage {}

    /**
     * Reports that a member is suspected.
     *
     * @param from the accuser
     */
    record Suspect(long incarnation, String node, String from) implements SwimMessage {}

    /**
     * Reports that a member is alive.
     *
     * @param meta the metadata of its layer, at most {@value SwimMemberState#MAX_META_LENGTH} bytes
     * @param versions the lowest, highest and current version of the protocol, and then of the layer
     */
    record Alive(long incarnation, String node, SwimEndpoint endpoint, Bytes meta, Bytes versions)
            implements SwimMessage {}

    /**
     * Reports that a member has failed or left.
     *
     * @param from the reporting member; equal to {@code node} for a graceful leave
     */
    record Dead(long incarnation, String node, String from) implements SwimMessage {}

    /** An opaque message of the layer above, over UDP or TCP. */
    record User(Bytes body) implements SwimMessage {}

    /**
     * A member's full state, to which the receiver responds with its own. TCP only.
     *
     * @param join whether the sender is joining
     * @param members all members in the sender's view, including itself
     * @param userState the state of the sender's layer
     */
    record PushPull(boolean join, List<SwimMemberState> members, Bytes userState) implements SwimMessage {
        public PushPull {
            members = List.copyOf(members);
        }
    }

    /** The error response to an unreadable request. TCP only. */
    record Refusal(String error) implements SwimMessage {}
}

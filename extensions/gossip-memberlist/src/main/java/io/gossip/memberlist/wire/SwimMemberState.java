package io.gossip.memberlist.wire;

/**
 * One member's entry in a push/pull exchange.
 *
 * @param meta the metadata of the member's layer
 * @param state the member's state in the sender's view
 * @param versions as in {@link SwimMessage.Alive}
 */
public record SwimMemberState(
        String name, SwimEndpoint endpoint, Bytes meta, long incarnation, int state, Bytes versions) {
    public static final int ALIVE = 0;
    public static final int SUSPECT = 1;
    public static final int DEAD = 2;
    public static final int LEFT = 3;

    /** Peers reject longer metadata. */
    public static final int MAX_META_LENGTH = 512;
}

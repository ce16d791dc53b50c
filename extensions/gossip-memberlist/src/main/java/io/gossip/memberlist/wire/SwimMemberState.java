package io.gossip.memberlist.wire;

/**
 * One member as told in a state exchange.
 *
 * @param name its name
 * @param endpoint where it is
 * @param meta of the layer above
 * @param incarnation the number of its last word about itself
 * @param state what the sender thinks of it
 * @param versions as in {@link SwimMessage.Alive}
 */
public record SwimMemberState(
        String name, SwimEndpoint endpoint, Bytes meta, long incarnation, int state, Bytes versions) {
    public static final int ALIVE = 0;
    public static final int SUSPECT = 1;
    public static final int DEAD = 2;
    public static final int LEFT = 3;

    /** Peers refuse longer ones. */
    public static final int MAX_META_LENGTH = 512;
}

package io.gossip.memberlist.swim;

import io.gossip.memberlist.wire.SwimMemberState;

/** What is thought of a member. */
public enum MemberStatus {
    ALIVE(SwimMemberState.ALIVE),
    SUSPECT(SwimMemberState.SUSPECT),
    DEAD(SwimMemberState.DEAD),
    LEFT(SwimMemberState.LEFT);

    private final int code;

    MemberStatus(final int code) {
        this.code = code;
    }

    /** @return its number in state exchanges */
    int code() {
        return code;
    }

    /** @return whether it has failed or left */
    public boolean isGone() {
        return this == DEAD || this == LEFT;
    }
}

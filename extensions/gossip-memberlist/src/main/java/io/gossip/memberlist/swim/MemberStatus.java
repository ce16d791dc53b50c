package io.gossip.memberlist.swim;

import io.gossip.memberlist.wire.SwimMemberState;

/** The SWIM state of a member. */
public enum MemberStatus {
    ALIVE(SwimMemberState.ALIVE),
    SUSPECT(SwimMemberState.SUSPECT),
    DEAD(SwimMemberState.DEAD),
    LEFT(SwimMemberState.LEFT);

    private final int code;

    MemberStatus(final int code) {
        this.code = code;
    }

    /** Returns the code that push/pull exchanges use. */
    int code() {
        return code;
    }

    /** Returns whether the member has failed or left. */
    public boolean isGone() {
        return this == DEAD || this == LEFT;
    }
}

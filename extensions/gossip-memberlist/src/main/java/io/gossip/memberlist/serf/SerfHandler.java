package io.gossip.memberlist.serf;

import io.gossip.memberlist.swim.SwimMember;
import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.SwimKeyRing;

/** Hears what happens in a serf cluster. */
public interface SerfHandler {
    void onJoin(SwimMember member);

    void onUpdate(SwimMember member);

    /**
     * A member is gone.
     *
     * @param left whether it meant to; else it has failed
     */
    void onLeave(SwimMember member, boolean left);

    void onEvent(String name, Bytes payload);

    /** An operator has changed the keys. */
    void onKeys(SwimKeyRing keys);

    /** @return the answer, or null for none */
    Bytes onQuery(String name, Bytes payload);
}

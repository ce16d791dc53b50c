package io.gossip.memberlist.serf;

import io.gossip.memberlist.swim.SwimMember;
import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.SwimKeyRing;

/** Receives membership changes, events and queries from a {@link SerfLayer}. */
public interface SerfHandler {
    void onJoin(SwimMember member);

    void onUpdate(SwimMember member);

    /** Called when a member has left gracefully or, if {@code left} is false, has failed. */
    void onLeave(SwimMember member, boolean left);

    void onEvent(String name, Bytes payload);

    /** An operator has changed the keys. */
    void onKeys(SwimKeyRing keys);

    /** Returns the response, or null to send none. */
    Bytes onQuery(String name, Bytes payload);
}

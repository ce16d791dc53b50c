package io.gossip.memberlist.serf;

import io.gossip.memberlist.swim.SwimMember;
import io.gossip.memberlist.swim.SwimNode;
import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.MsgPackWriter;

/** Votes in a name conflict. A serf agent whose name is contested exits unless most responses contain its own address. */
final class ConflictQuery {
    static final String NAME = "_serf_conflict";

    private static final int RESPONSE = 6;

    private ConflictQuery() {}

    /** Returns the response with the address that this node knows for the name, or null if the name is its own. */
    static Bytes answerOrNull(final String contested, final SwimNode node) {
        final SwimMember member = node.member(contested);
        if (member == node.self()) {
            return null;
        }
        final MsgPackWriter out = new MsgPackWriter().type(RESPONSE);
        if (member == null) {
            return out.nil().toBytes();
        }
        out.map(3).text("Addr").bytes(member.endpoint().ip());
        out.text("Name").text(contested);
        return out.text("Port").integer(member.endpoint().port()).toBytes();
    }
}

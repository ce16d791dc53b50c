package io.gossip.core.membership;

import io.gossip.NodeStatus;
import io.gossip.PeerLink;
import io.gossip.core.wire.MemberState;
import io.gossip.core.wire.sbe.MessageHeaderDecoder;

/**
 * What of a member is the same for most of them. Members that are reached in no known way share the few there are: it is one
 * reference in each {@link MemberSnapshot} instead of six.
 *
 * @param state what claims say of it
 * @param reportedStatus what it said of its own status, INVALID for nothing
 * @param schemaVersion of its own messages, {@link #UNHEARD} until there was one
 * @param isWrittenOff whether it is gone and does not count any more, though it did not say good-bye
 * @param isFailureUnconfirmed whether it was declared dead although the fault may be in this node's own network
 * @param link how it is reached, for display
 */
record Standing(
        MemberState state,
        NodeStatus reportedStatus,
        int schemaVersion,
        boolean isWrittenOff,
        boolean isFailureUnconfirmed,
        PeerLink link) {
    static final int UNHEARD = -1;

    private static final int SCHEMAS = MessageHeaderDecoder.SCHEMA_VERSION - UNHEARD + 1;
    private static final Standing[] SHARED =
            new Standing[MemberState.values().length * NodeStatus.values().length * SCHEMAS * 4];

    static Standing of(
            final MemberState state,
            final NodeStatus reportedStatus,
            final int schemaVersion,
            final boolean isWrittenOff,
            final boolean isFailureUnconfirmed,
            final PeerLink link) {
        final int schema = Math.min(schemaVersion, MessageHeaderDecoder.SCHEMA_VERSION);
        final Standing standing = new Standing(state, reportedStatus, schema, isWrittenOff, isFailureUnconfirmed, link);
        return link == PeerLink.UNKNOWN ? standing.shared() : standing;
    }

    /** Two threads may each make one of the same: either will do. */
    private Standing shared() {
        final int byStatus = state.ordinal() * NodeStatus.values().length + reportedStatus.ordinal();
        final int index = (byStatus * SCHEMAS + schemaVersion - UNHEARD) * 4
                + (isFailureUnconfirmed ? 2 : 0)
                + (isWrittenOff ? 1 : 0);
        if (SHARED[index] == null) {
            SHARED[index] = this;
        }
        return SHARED[index];
    }
}

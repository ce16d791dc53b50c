package io.gossip.duties;

import io.gossip.duties.vote.Ballot;
import io.gossip.duties.vote.Reply;
import io.gossip.duties.vote.Reply.Verdict;
import java.util.BitSet;

/** Detects that this member can get no lease because voters refuse its duty time or its list of voters. Not thread-safe. */
final class RefusalTracker {
    private final int voterCount;
    private final BitSet refusing = new BitSet();
    /** The voters that refuse the settings, are starting or do not reply. */
    private final BitSet unavailable = new BitSet();

    RefusalTracker(final int voterCount) {
        this.voterCount = voterCount;
    }

    void onReply(final int voter, final Ballot asked, final Reply reply) {
        if (reply.verdict() == Verdict.STARTING) {
            unavailable.set(voter);
        } else if (asked.kind() != Ballot.Kind.RELEASE) {
            // A renewal by digest carries no settings.
            if (asked.kind() != Ballot.Kind.RENEW_ALL) {
                refusing.set(voter, reply.verdict() == Verdict.OTHER_TIME || reply.verdict() == Verdict.OTHER_VOTERS);
            }
            unavailable.set(voter, refusing.get(voter));
        }
    }

    void onNoReply(final int voter) {
        unavailable.set(voter);
    }

    boolean isRefusedByAny() {
        return !refusing.isEmpty();
    }

    /** Returns whether a voter refuses this member, and the available ones are no majority. */
    boolean isRefused() {
        return isRefusedByAny() && voterCount - unavailable.cardinality() <= voterCount / 2;
    }
}

package io.gossip.core.messenger.unicast.server;

import io.gossip.core.join.Handshakes;
import io.gossip.core.messenger.unicast.channel.SequenceNumbers;
import io.gossip.core.wire.Letter;
import io.gossip.core.wire.LetterKind;
import io.gossip.core.wire.Refusal;
import java.util.ArrayList;
import java.util.List;

/**
 * Detects that a new process of a member uses sequence numbers that an earlier one has reached. That happens if it has no record of them,
 * and its generation is only slightly higher. Each process puts a random session into its letters, and a session begins here with its
 * first number above all earlier ones. No query of the session with a lower number is ever accepted, so its sender can safely send it
 * again under a new number. Protocol thread only.
 */
public final class NumberReuseDetector {
    /** More than one session is needed only while several processes run under one id. */
    private static final int MAX_SESSIONS = 4;

    private record Session(int id, long floorExclusive) {}

    private final List<Session> sessions = new ArrayList<>(1);
    long highest = -1;

    /** Returns whether an earlier process may have used a letter's number, and otherwise records it. That is never assumed without a session. */
    public boolean isReused(final Letter.Way way) {
        if (way.session() != 0 && !belongsTo(way.session(), way.number())) {
            if (way.number() <= highest) {
                return true;
            }
            sessions.add(new Session(way.session(), highest));
            if (sessions.size() > MAX_SESSIONS) {
                sessions.remove(0);
            }
        }
        highest = Math.max(highest, Math.min(SequenceNumbers.MAX_SKIP_TARGET, way.number()));
        return false;
    }

    boolean belongsTo(final int session, final long number) {
        for (int i = sessions.size() - 1; i >= 0; i--) {
            if (sessions.get(i).id() == session) {
                return number > sessions.get(i).floorExclusive();
            }
        }
        return false;
    }

    /** Returns the refusal that tells the sender of a letter where to continue. */
    public Letter refusalOf(final Letter letter) {
        return letter.reply(LetterKind.NONE, Refusal.NUMBER_USED.code(), Handshakes.encode(highest));
    }
}

package io.gossip.core.messenger.unicast;

import io.gossip.core.membership.Member;
import io.gossip.core.wire.Letter;
import java.util.LinkedHashSet;
import java.util.Set;
import org.agrona.collections.LongArrayQueue;

/** The state that all letters to one member share. This node has one for itself, too. Protocol thread only. */
final class Peer {
    private static final int MAX_ANSWERED = 1_024;

    final long hash;
    final RequestWindow window = new RequestWindow();
    final OvertakingLimit overtaking = new OvertakingLimit();

    /** The flows that wait for the window or the overtaking limit. */
    final Set<SendQueue.Flow> blocked = new LinkedHashSet<>();

    private final LaneMonitor shortLetters = new LaneMonitor();
    private final LaneMonitor longLetters = new LaneMonitor();

    /** The numbers of the responses that have arrived. Each new query confirms one, which frees it in the member's cache. */
    private final LongArrayQueue answered = new LongArrayQueue();

    /** The number of letters to the member that are in the {@link SendQueue}. */
    int queuedCount;

    /** The duty cycle in which a pause was last cut short. Its queries wait only for the budget. */
    long flushedNs = Long.MIN_VALUE;

    /** The tag of the member's generation whose part in an acknowledgement round has ended last. It is outside the range of tags at first. */
    long lastRoundGenerationTag = Long.MIN_VALUE;

    /** When the last letter or ack came from the member, on any path. */
    long heardNs = Long.MIN_VALUE;

    /** When the member last confirmed a letter of which a copy had been sent. */
    long copyConfirmedNs = Long.MIN_VALUE;

    /** When the last copy was sent although nothing was heard from the member. */
    long probedNs = Long.MIN_VALUE;

    Peer(final long hash) {
        this.hash = hash;
    }

    LaneMonitor lane(final boolean isLong) {
        return isLong ? longLetters : shortLetters;
    }

    void onAnswered(final long number) {
        if (answered.size() == MAX_ANSWERED) {
            answered.pollLong();
        }
        answered.addLong(number);
    }

    /** Removes a response that is to be confirmed, and returns the distance of its number from a later one, or 0. */
    int takeAnsweredOffset(final long number) {
        final long offset = answered.isEmpty() ? 0 : number - answered.pollLong();
        return offset > Integer.MAX_VALUE ? 0 : (int) offset;
    }

    /** Returns whether a member is known to send receipts, and to read several letters from one packet. */
    static boolean isCurrent(final Member memberOrNull) {
        return memberOrNull != null
                && memberOrNull.isSchemaKnown()
                && memberOrNull.knowsSchema(Letter.RECEIPTS_SCHEMA_VERSION);
    }
}

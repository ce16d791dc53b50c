package io.gossip.core.messenger.event;

import io.gossip.NodeId;
import java.util.Collection;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;

/** Collects the members' acknowledgements of this node's events up to a number. Protocol thread only, except for {@link #awaited}. */
public final class AcknowledgementRound {
    /** Up to this number of peers, a publisher can afford to ask them more than a hundred times a second, and to serve each directly. */
    public static final int MAX_URGENT_PEERS = 4;

    private static final int MAX_NAMES = 8;

    final long upToNumber;
    final long startNs;
    private final boolean mayBeUrgent;
    private final Consumer<AcknowledgementRound> onEnd;
    private final Set<NodeId> awaited = new ConcurrentSkipListSet<>();
    private int memberCount;
    private int openCount;

    /** The member with the latest result, if that was an acknowledgement; otherwise null. */
    private NodeId lastToAcknowledge;

    AcknowledgementRound(
            final long upToNumber,
            final long startNs,
            final boolean mayBeUrgent,
            final Consumer<AcknowledgementRound> onEnd) {
        this.upToNumber = upToNumber;
        this.startNs = startNs;
        this.mayBeUrgent = mayBeUrgent;
        this.onEnd = onEnd;
    }

    /** Sets the members that are asked. Exactly one result must follow for each. */
    public void begin(final Collection<NodeId> members) {
        awaited.addAll(members);
        memberCount = members.size();
        openCount = memberCount;
        if (openCount == 0) {
            onEnd.accept(this);
        }
    }

    /** Returns whether the members are to be asked at once, because the slots are running out. Valid after {@link #begin}. */
    public boolean isUrgent() {
        return mayBeUrgent && memberCount <= MAX_URGENT_PEERS;
    }

    /** Notes that a member has the events. */
    public void onAcknowledged(final NodeId member) {
        awaited.remove(member);
        onResult(member);
    }

    /** Notes that a member has failed or left, so that the events need not wait for it. */
    public void onGone(final NodeId member) {
        awaited.remove(member);
        onResult(null);
    }

    /** Notes that the query to a member has ended without an acknowledgement. */
    public void onUnanswered() {
        onResult(null);
    }

    private void onResult(final NodeId acknowledgedByOrNull) {
        lastToAcknowledge = acknowledgedByOrNull;
        if (--openCount == 0) {
            onEnd.accept(this);
        }
    }

    int memberCount() {
        return memberCount;
    }

    boolean isAcknowledged() {
        return awaited.isEmpty();
    }

    /** Returns the ids of the members that have not acknowledged the events, or an empty string. Any thread. */
    String awaited() {
        final StringJoiner names = new StringJoiner(",");
        int count = 0;
        for (final NodeId member : awaited) {
            if (count++ == MAX_NAMES) {
                return names.add("...").toString();
            }
            names.add(member.value());
        }
        return names.toString();
    }

    /** Returns the ids of the members for which this round has waited longest, or an empty string if that member is gone. */
    String slowest() {
        return isAcknowledged() && lastToAcknowledge != null ? lastToAcknowledge.value() : awaited();
    }
}

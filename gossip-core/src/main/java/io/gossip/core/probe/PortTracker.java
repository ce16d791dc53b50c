package io.gossip.core.probe;

import io.gossip.GossipIntervals;
import io.gossip.NodeAddress;
import io.gossip.core.membership.Member;
import java.util.List;

/**
 * Finds out which members' ports accept connections, with TCP connect probes after each change in membership. A later refusal is evidence
 * only for those members, because for the others it may come from a firewall. Protocol thread only.
 */
public final class PortTracker {
    /** At this rate a new node covers a hundred members in half a second. */
    private static final int CONNECTS_PER_STEP = 16;
    /** Bounds the work of one step, since thousands of members may join within seconds. */
    private static final int SCANNED_PER_STEP = 256;
    /** Size of the rings below. A member whose entry is overwritten is probed again after the next change in membership. */
    private static final int RING_SIZE = Long.SIZE;

    private final ProbeParts parts;
    private final CheckPinger pinger;
    private final boolean isEnabled;
    private final long intervalNs;
    private final long stepNs;
    private final Member[] probed = new Member[RING_SIZE];
    private final NewMember[] newMembers = new NewMember[RING_SIZE];
    /** Recently accepted connections. One may belong to a node that becomes a member only afterwards. */
    private final Accept[] accepts = new Accept[RING_SIZE];

    /** For each refused entry of {@code newMembers}, the sequence number of the first check ping after the refusal. */
    private final int[] firstSequences = new int[RING_SIZE];

    private int probedCount;
    private int newMemberCount;
    private int acceptCount;
    /** One bit for each entry of {@code newMembers} whose port has refused a connection. */
    private long refusedBits;

    private long nextPingNs = Long.MIN_VALUE;
    private long nextStepNs = Long.MIN_VALUE;
    private int scanIndex;
    /** The member table's change count at the start of the current scan. */
    private long scanningChange = -1;
    /** The same for the last complete scan. */
    private long scannedChange = -1;

    /** A member that has joined so recently that other nodes may not know it yet. */
    record NewMember(Member member, long untilNs) {
        /** Ten probe intervals are ample time for a join to reach every node. */
        static NewMember of(final Member member, final long intervalNs, final long nowNs) {
            return new NewMember(member, nowNs + 10 * intervalNs);
        }
    }

    private record Accept(NodeAddress address, long roundTripNs) {}

    PortTracker(
            final GossipIntervals intervals,
            final ProbeParts parts,
            final CheckPinger pinger,
            final boolean isEnabled) {
        this.pinger = pinger;
        this.parts = parts;
        this.isEnabled = isEnabled;
        intervalNs = intervals.probeIntervalNs();
        stepNs = MemberCheck.stepNs(intervals);
    }

    /**
     * Probes the next few ports that are not known to be open. Called in every duty cycle.
     *
     * @param nowNs the current time
     */
    public void update(final long nowNs) {
        if (!isEnabled || scannedChange == parts.table().changeCount() || nowNs < nextStepNs) {
            return;
        }
        nextStepNs = nowNs + stepNs;
        if (scanIndex == 0) {
            scanningChange = parts.table().changeCount();
        }
        final List<Member> all = parts.table().all();
        final int end = Math.min(all.size(), scanIndex + SCANNED_PER_STEP);
        int connects = 0;
        while (scanIndex < end && connects < CONNECTS_PER_STEP) {
            final Member member = all.get(scanIndex++);
            if (member.isPresent() && !member.hasOpenPort()) {
                probed[slot(probedCount++)] = member;
                parts.outbox().destinations().knock(member.address());
                connects++;
            }
        }
        if (scanIndex >= all.size()) {
            scanIndex = 0;
            scannedChange = scanningChange;
        }
    }

    /** Probes the port of a node that is about to join, so that a refusal is evidence even if it dies right after joining. */
    void onArrival(final NodeAddress address) {
        if (!isEnabled) {
            return;
        }
        for (int i = 0; i < RING_SIZE; i++) {
            // An earlier connection to this address may have been accepted by another process.
            if (accepts[i] != null && accepts[i].address().equals(address)) {
                accepts[i] = null;
            }
        }
        parts.outbox().destinations().knock(address);
    }

    /**
     * Starts to track a new member.
     *
     * @param member the member
     * @param nowNs the current time
     */
    public void onJoined(final Member member, final long nowNs) {
        if (!isEnabled) {
            return;
        }
        final int slot = slot(newMemberCount++);
        refusedBits &= ~(1L << slot);
        newMembers[slot] = NewMember.of(member, intervalNs, nowNs);
        probed[slot(probedCount++)] = member;
        for (final Accept accept : accepts) {
            if (accept != null) {
                markOpen(member, accept.address(), accept.roundTripNs());
            }
        }
    }

    void onAccepted(final NodeAddress address, final long roundTripNs) {
        accepts[slot(acceptCount++)] = new Accept(address, roundTripNs);
        for (final Member member : probed) {
            markOpen(member, address, roundTripNs);
        }
    }

    void onRefused(final NodeAddress address) {
        for (int i = 0; i < RING_SIZE; i++) {
            if (newMembers[i] != null
                    && !isRefused(i)
                    && newMembers[i].member().address().equals(address)) {
                firstSequences[i] = pinger.nextSequence();
                refusedBits |= 1L << i;
            }
        }
    }

    private boolean isRefused(final int slot) {
        return (refusedBits & 1L << slot) != 0;
    }

    /**
     * Pings a new member whose port has refused a connection. The refusal may come from a firewall, or the packet may be the last one
     * of a process that has exited since.
     *
     * @param sender the member from which a packet was received
     */
    public void onPacketFrom(final Member sender) {
        final long nowNs = parts.outbox().nowNs();
        for (int i = 0; refusedBits != 0 && i < RING_SIZE; i++) {
            if (isRefused(i)
                    && newMembers[i].member() == sender
                    && nowNs >= nextPingNs
                    && nowNs < newMembers[i].untilNs()) {
                nextPingNs = nowNs + stepNs;
                pinger.ping(sender);
            }
        }
    }

    /** A member that answers a ping sent after its port refused a connection is behind a firewall, so later refusals mean nothing. */
    void onCheckAck(final long sender, final int sequence) {
        for (int i = 0; refusedBits != 0 && i < RING_SIZE; i++) {
            if (isRefused(i)
                    && newMembers[i].member().hash() == sender
                    && PingKind.CHECK.isSince(sequence, firstSequences[i])) {
                newMembers[i] = null;
                refusedBits &= ~(1L << i);
            }
        }
    }

    /** Returns whether the member is so new that its port may not have been probed in time. */
    boolean hasJustJoined(final Member member, final long nowNs) {
        for (final NewMember entry : newMembers) {
            if (entry != null && entry.member() == member && nowNs < entry.untilNs()) {
                return true;
            }
        }
        return false;
    }

    static void markOpen(final Member memberOrNull, final NodeAddress address, final long roundTripNs) {
        if (memberOrNull != null && address.equals(memberOrNull.address())) {
            memberOrNull.onPortOpen(roundTripNs);
        }
    }

    private static int slot(final int count) {
        return count & (RING_SIZE - 1);
    }
}

package io.gossip.core.spread;

import io.gossip.core.flow.TrafficClass;
import io.gossip.core.send.Outbox;
import io.gossip.core.wire.MemberClaim;
import io.gossip.core.wire.MemberState;
import io.gossip.core.wire.PacketEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;

/**
 * Claims about members that still have transmissions left. A newer claim about a member replaces the older one; the
 * least transmitted go first (SWIM, section 4.1). Bounded by the number of members. Protocol thread only.
 */
public final class News {
    /** Claims too long for what is left of a packet, after which no further one is tried. */
    private static final int MAX_MISFITS = 4;
    /** More news than fits a packet. */
    private static final int CROWD = 20;
    /**
     * Transmissions of a newcomer in a crowd: who hears of none of them is introduced by comparisons, while all of a thousand
     * nodes telling each other of all would keep them busy for long after everybody knows.
     */
    private static final int CROWD_TRANSMISSIONS = 4;
    /** There is more news than that when a large partition has healed, or very many nodes start. */
    private static final int LARGE_CROWD = 100;
    /** Transmissions of such news: 3 of 10,000 members hear of none, and comparisons tell them. */
    private static final int LARGE_CROWD_TRANSMISSIONS = 8;

    private final CrowdMap<QueuedNews> byMember = new CrowdMap<>();
    private final NewsQueue inOrder = new NewsQueue();
    private final List<QueuedNews> sent = new ArrayList<>();
    private final List<QueuedNews> misfits = new ArrayList<>();
    private final int multiplier;
    private final IntSupplier memberCount;
    private final long own;
    private long nextNumber;

    /**
     * @param multiplier transmissions of one claim are {@code multiplier * ceil(log10(n + 1))}
     * @param memberCount present members, this node included
     * @param own hash of this node
     */
    public News(final int multiplier, final IntSupplier memberCount, final long own) {
        this.own = own;
        this.multiplier = multiplier;
        this.memberCount = memberCount;
    }

    /** @return packets that carry one claim, for a cluster of n members */
    public static int transmissions(final int multiplier, final int n) {
        return multiplier * (int) StrictMath.ceil(StrictMath.log10(n + 1.0));
    }

    /** Spreads a claim; what was to be said of the member before is dropped. */
    public void enqueue(final MemberClaim claim) {
        // A node that misses one death in half of a cluster may keep its quorum: deaths are told as often as ever.
        final boolean isTolerable = isLargeCrowd() && claim.state() != MemberState.DEAD;
        enqueue(claim, isTolerable ? LARGE_CROWD_TRANSMISSIONS : Short.MAX_VALUE);
    }

    /** The same for a member that nobody here knew: in a crowd of them there are fewer transmissions for each. */
    public void enqueueNewcomer(final MemberClaim claim) {
        enqueue(claim, byMember.size() >= CROWD ? CROWD_TRANSMISSIONS : Short.MAX_VALUE);
    }

    private void enqueue(final MemberClaim claim, final int most) {
        final QueuedNews before = byMember.get(claim.idHash());
        final boolean isCrowd = byMember.size() >= CROWD;
        if (before != null && (isCrowd || before.transmissions() == 0) && isFurtherAccuser(claim, before.claim)) {
            return;
        }
        discard(claim.idHash());
        final QueuedNews item = new QueuedNews(claim, nextNumber++, most);
        byMember.put(claim.idHash(), item);
        inOrder.add(item);
    }

    /**
     * Where all accuse one at the same time, each is to tell what it has found itself: if all told on what they heard last, a few accusers
     * would be all that anybody hears of.
     *
     * @return whether somebody else says the same of a member as what was to be said of it
     */
    private boolean isFurtherAccuser(final MemberClaim claim, final MemberClaim before) {
        return claim.state() == MemberState.SUSPECT
                && before.state() == MemberState.SUSPECT
                && claim.accuser() != own
                && claim.incarnation().equals(before.incarnation());
    }

    /** Says nothing more about a member. */
    public void discard(final long idHash) {
        final QueuedNews item = byMember.remove(idHash);
        if (item != null) {
            inOrder.remove(item);
        }
    }

    /** Drops all news. */
    public void clear() {
        byMember.clear();
        inOrder.clear();
    }

    public boolean isEmpty() {
        return inOrder.isEmpty();
    }

    /** @return whether there is a claim that nobody was told yet */
    public boolean isAnyUntold() {
        return !inOrder.isEmpty() && inOrder.first().transmissions() == 0;
    }

    /** @return whether one packet with each tick would take long to tell all */
    public boolean isLargeCrowd() {
        return byMember.size() >= LARGE_CROWD;
    }

    /** @return whether the present claim about the member has transmissions left */
    public boolean isPending(final long idHash) {
        return byMember.containsKey(idHash);
    }

    /**
     * Adds as many claims as fit and counts each as sent.
     *
     * @param packet to be sent to one or several peers
     * @param copies how many peers get it, from 1
     * @param keptFree bytes of the packet; once no more than these are left, no further claim is added
     */
    public void fill(final PacketEncoder packet, final int copies, final int keptFree) {
        fill(packet, copies, keptFree, Integer.MAX_VALUE);
    }

    /** The same for a packet that is sent at once, for what nobody was told yet: in a crowd all else has time until the next tick. */
    void fillUntold(final PacketEncoder packet, final int copies) {
        fill(packet, copies, 0, byMember.size() >= CROWD ? 1 : Integer.MAX_VALUE);
    }

    private void fill(final PacketEncoder packet, final int copies, final int keptFree, final int below) {
        if (inOrder.isEmpty()) {
            return;
        }
        while (!inOrder.isEmpty()
                && inOrder.first().transmissions() < below
                && packet.remaining() > keptFree
                && misfits.size() < MAX_MISFITS) {
            final QueuedNews next = inOrder.poll();
            (packet.tryMember(next.claim) ? sent : misfits).add(next);
        }
        misfits.forEach(inOrder::add);
        misfits.clear();
        final int limit = transmissions(multiplier, memberCount.getAsInt());
        for (final QueuedNews claim : sent) {
            claim.countSent(copies);
            if (claim.transmissions() < Math.min(claim.most, limit)) {
                inOrder.add(claim);
            } else {
                byMember.remove(claim.claim.idHash());
            }
        }
        sent.clear();
    }

    /** The same, with all the room there is. */
    public void fill(final PacketEncoder packet, final int copies) {
        fill(packet, copies, 0);
    }

    /**
     * The same for a packet that a member gets anyway. A probe or its answer asks nobody for its place in the byte budget; what goes
     * along does.
     */
    public void goAlong(final PacketEncoder packet, final Outbox outbox) {
        if (outbox.flow().affordable(TrafficClass.GOSSIP, 1) > 0) {
            fill(packet, 1);
        }
    }
}

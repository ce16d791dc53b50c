package io.gossip.core.node;

import io.gossip.Generation;
import io.gossip.Incarnation;
import io.gossip.NodeAddress;
import io.gossip.NodeCounter;
import io.gossip.core.finding.Finding;
import io.gossip.core.finding.FindingCode;
import io.gossip.core.flow.TrafficClass;
import io.gossip.core.membership.Member;
import io.gossip.core.wire.MemberClaim;
import io.gossip.core.wire.MemberState;
import io.gossip.core.wire.PacketOrigin;
import io.gossip.spi.Lane;
import java.util.HashSet;
import java.util.Set;

/** Tells others unasked that what they hold of a member is wrong, a few times a round. Protocol thread only. */
final class Corrections {
    /** In one round of reading packets, so that nobody is made to shout. */
    private static final int MAX_IN_A_ROUND = 16;
    /** Between two words to the other process of this node's name. */
    private static final long WORD_PAUSE_NS = 10_000_000_000L;

    private final NodeParts parts;
    private final Set<Told> toldByPacket = new HashSet<>();
    private int left;
    private long nextWordNs = Long.MIN_VALUE;

    private record Told(long member, NodeAddress destination) {}

    Corrections(final NodeParts parts) {
        this.parts = parts;
    }

    void beginRound() {
        left = MAX_IN_A_ROUND;
    }

    void beginPacket() {
        toldByPacket.clear();
    }

    /** @return whether one more unasked answer may be given; one that may not is counted */
    boolean isAnyLeft() {
        if (left-- > 0) {
            return true;
        }
        parts.outbox.counters().incrementRelease(NodeCounter.STRANGERS_UNANSWERED);
        return false;
    }

    /** Once for each packet, however often that gives reason to. */
    private void tell(final MemberClaim claim, final NodeAddress destination) {
        final Told next = new Told(claim.idHash(), destination);
        if (!toldByPacket.contains(next) && isAnyLeft() && parts.outbox.flow().allows(TrafficClass.UNKNOWN_PEER)) {
            toldByPacket.add(next);
            parts.outbox.packet().tryMember(claim);
            parts.outbox.sendToStranger(destination);
        }
    }

    /**
     * A node that pings is not gone, whatever is held here, and a life that pings is not over, though a higher one is
     * known: a clone's, or one that the clone has outbid. Told so, it refutes or starts a new life.
     */
    void onPing(final PacketOrigin from, final Member sender, final long counter, final long nonce) {
        if (sender == null || from.lane() != Lane.BEST_EFFORT) {
            return;
        }
        final Generation held = sender.incarnation().generation();
        if (!sender.isPresent() || Generation.compare(counter, nonce, held.counter(), held.nonce()) < 0) {
            tell(sender.toClaim(true), from.source());
        }
    }

    /**
     * The claim is about a life that is over: who holds it as gone may forget it; who holds it as alive is wrong, or it
     * is, and then the member itself must hear of it. A member is told where it is known to be, and not where the packet
     * says: this node itself could be there, or a third that passes it on to itself for ever.
     */
    void onGone(final PacketOrigin from, final MemberClaim claim) {
        final Member held = parts.table.find(claim.idHash());
        final boolean isHeldGone = claim.state() == MemberState.DEAD || claim.state() == MemberState.LEFT;
        final NodeAddress destination =
                isHeldGone ? replyAddress(from) : held != null ? held.address() : claim.address();
        if (destination != null && !destination.equals(parts.self.address())) {
            tell(goneClaim(claim), destination);
        }
    }

    private MemberClaim goneClaim(final MemberClaim claim) {
        final Generation buried = parts.gone.lifeOf(claim.idHash());
        final Incarnation inc = buried.equals(Generation.NONE)
                ? claim.incarnation()
                : new Incarnation(buried, Incarnation.MAX_REFUTATION);
        return new MemberClaim(MemberState.GONE, claim.id(), claim.idHash(), claim.address(), inc, 0, true);
    }

    /**
     * Who still holds a past incarnation of this node may ignore it until it hears of the present one: no ping tells that.
     * And who lives there under this node's name, a clone, hears of the present one by nobody else for long: both know of
     * each other only by what third ones hold.
     */
    void onClaimAboutSelf(final PacketOrigin from, final MemberClaim claim, final long nowNs) {
        final boolean isPast = claim.incarnation().compareTo(parts.self.incarnation()) < 0;
        parts.pauseCheck.onClaim(claim, nowNs);
        parts.defence.onClaim(claim, nowNs);
        final Member sender = parts.table.findPresent(from.senderHash());
        if (claim.state() == MemberState.DEAD && !isPast && sender != null) {
            parts.joiner.onDenied(sender, nowNs);
        }
        final NodeAddress destination = isPast ? replyAddress(from) : null;
        if (destination != null) {
            tell(parts.self.toClaim(), destination);
        }
        final boolean isElsewhere =
                claim.state() == MemberState.ALIVE && !claim.address().equals(parts.self.address());
        if (isElsewhere && claim.incarnation().compareTo(parts.self.incarnation()) < 0) {
            tell(parts.self.toClaim(), claim.address());
        }
        final boolean isGivingWay = parts.defence.isGivingWay(nowNs);
        if (isElsewhere && (isGivingWay || from.senderHash() == parts.self.hash())) {
            onNamesake(claim, isGivingWay, nowNs);
        }
    }

    /** Both processes are told of the other for as long as there are two. Both may give way; others go by the last life. */
    private void onNamesake(final MemberClaim claim, final boolean isGivingWay, final long nowNs) {
        final NodeAddress place = claim.address();
        final boolean isHeard = claim.incarnation().compareTo(parts.self.incarnation()) < 0;
        parts.findings.report(
                new Finding(
                        FindingCode.ID_IN_USE,
                        place.toString(),
                        "another process at " + place + " has this node's id, " + parts.self.id()
                                + (isHeard
                                        ? ", and the cluster accepts this process"
                                        : ", and the cluster accepts the other process")),
                nowNs);
        if (isGivingWay && nowNs >= nextWordNs) {
            nextWordNs = nowNs + WORD_PAUSE_NS;
            tell(parts.self.toClaim(), place);
        }
    }

    /** The source of a packet on the reliable lane is no address to reply to: the member's own is. */
    private NodeAddress replyAddress(final PacketOrigin from) {
        if (from.lane() == Lane.BEST_EFFORT) {
            return from.source();
        }
        final Member member = parts.table.find(from.senderHash());
        return member == null ? null : member.address();
    }
}

package io.gossip.core.join;

import io.gossip.Generation;
import io.gossip.Incarnation;
import io.gossip.NodeAddress;
import io.gossip.NodeCounter;
import io.gossip.core.finding.Finding;
import io.gossip.core.finding.FindingCode;
import io.gossip.core.finding.Findings;
import io.gossip.core.membership.ClaimOutcome;
import io.gossip.core.membership.Gone;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.Membership;
import io.gossip.core.probe.AddressValidator;
import io.gossip.core.probe.ConnectionMonitor;
import io.gossip.core.probe.PendingMember;
import io.gossip.core.wire.JoinReply;
import io.gossip.core.wire.JoinRequest;
import io.gossip.core.wire.JoinVerdict;
import io.gossip.core.wire.MemberClaim;
import io.gossip.store.Replica;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * What becomes of who wants to come in: asked back at the address it gives, then let in and told so, or told that nobody answers
 * there. Those of whom others speak are asked, too. Protocol thread only.
 */
public final class JoinHandler implements AddressValidator.Listener {
    private static final long NS_PER_SECOND = 1_000_000_000;
    /** From then on a member has to prove that it stays: 2 s, and twice as long after each further failure. */
    private static final int FLAPPING_FAILURES = 3;

    private static final long FIRST_PATIENCE_NS = 2 * NS_PER_SECOND;
    private static final long MAX_PATIENCE_NS = 60 * NS_PER_SECOND;
    private static final int MAX_DOUBLINGS = 5;

    private final JoinParts parts;
    private final Membership membership;
    private final Doorkeeper doorkeeper;
    private final MemberSync memberSync;
    private final Replica replica;
    private final Findings findings;
    private final BooleanSupplier quorum;
    private AddressValidator addressValidator;
    private ConnectionMonitor connections;
    /** Whether the last verdict on this node said so. */
    private boolean wasNotReached;

    /**
     * @param parts the rest of the node this works with
     * @param membership lets in
     * @param gone lives that may not come back
     * @param memberSync introduces the others
     * @param replica told how far an owner has come
     * @param findings told of whom nobody reaches
     * @param quorum whether it holds
     */
    public JoinHandler(
            final JoinParts parts,
            final Membership membership,
            final Gone gone,
            final MemberSync memberSync,
            final Replica replica,
            final Findings findings,
            final BooleanSupplier quorum) {
        this.parts = parts;
        this.membership = membership;
        this.doorkeeper = new Doorkeeper(parts.table(), membership, gone, replica);
        this.memberSync = memberSync;
        this.replica = replica;
        this.findings = findings;
        this.quorum = quorum;
    }

    /** Who hears of whom this node lets in. Set once: each needs the other. */
    public void bind(final AddressValidator check, final ConnectionMonitor watcher) {
        addressValidator = check;
        connections = watcher;
    }

    /**
     * Somebody asks to be let in.
     *
     * @param join what it says of itself; not this node's own id
     * @param hash hash of its id
     * @param source where it comes from
     * @param nowNs the present
     */
    public void onJoin(final JoinRequest join, final long hash, final NodeAddress source, final long nowNs) {
        final MemberClaim claim = join.toClaim(hash);
        final PendingMember arrival = new PendingMember(claim, Optional.of(join), source);
        if (parts.outbox().destinations().isElsewhere(join.address(), source)) {
            // It came back under its name at another place, which the name service has not told yet.
            addressValidator.ask(arrival, nowNs);
            return;
        }
        final Optional<JoinReply> reply = doorkeeper.decide(join, claim, false, nowNs);
        if (reply.isPresent()) {
            answer(join, hash, source, reply.get(), nowNs);
        } else {
            addressValidator.ask(arrival, nowNs);
        }
    }

    /** Others speak of somebody who is not present here, or not there. */
    public void onHearsay(final MemberClaim claim, final long nowNs) {
        addressValidator.ask(PendingMember.of(claim), nowNs);
    }

    /**
     * A member that comes and goes, in one life, stays away until it has answered for a while: each return and each failure is news for
     * everybody. Without a quorum everybody is needed.
     */
    @Override
    public long patienceNs(final PendingMember arrival, final long nowNs) {
        final Member held = parts.table().find(arrival.claim().idHash());
        final int failures = held == null || held.isPresent() || isNewLife(held, arrival) ? 0 : held.failures(nowNs);
        if (failures < FLAPPING_FAILURES || !quorum.getAsBoolean()) {
            return 0;
        }
        final long patienceNs =
                Math.min(MAX_PATIENCE_NS, FIRST_PATIENCE_NS << Math.min(failures - FLAPPING_FAILURES, MAX_DOUBLINGS));
        findings.report(
                new Finding(
                        FindingCode.FLAPPING,
                        held.id().toString(),
                        held.id() + " has failed " + failures + " times within five minutes, and is DOWN until it has"
                                + " answered for " + patienceNs / NS_PER_SECOND + " s"),
                nowNs);
        return patienceNs;
    }

    private static boolean isNewLife(final Member held, final PendingMember arrival) {
        return !held.incarnation()
                .generation()
                .equals(arrival.claim().incarnation().generation());
    }

    /** A member is heard from where its name does not lead, yet or any more. */
    public void onMoved(final Member member, final NodeAddress source, final long nowNs) {
        addressValidator.ask(PendingMember.moved(member.toClaim(false), source), nowNs);
    }

    @Override
    public void onReached(final PendingMember arrival, final boolean isOwnWord, final long nowNs) {
        final MemberClaim claim = arrival.claim();
        findings.end(FindingCode.MEMBER_NOT_REACHED, claim.id().toString());
        if (arrival.join().isPresent()) {
            final JoinRequest join = arrival.join().get();
            final Optional<JoinReply> reply = doorkeeper.decide(join, claim, true, nowNs);
            if (reply.isPresent()) {
                answer(join, claim.idHash(), arrival.seenAt(), reply.get(), nowNs);
            }
        } else if (membership.apply(claim, isOwnWord, nowNs) == ClaimOutcome.REFUSED) {
            parts.outbox().counters().incrementRelease(NodeCounter.CLAIMS_REFUSED);
        }
    }

    @Override
    public void onNotReached(final PendingMember arrival, final boolean isAgain, final long nowNs) {
        if (arrival.join().isEmpty()) {
            return;
        }
        final MemberClaim claim = arrival.claim();
        // One that is where it says may only be slow to start.
        if (isAgain || !claim.address().equals(arrival.seenAt())) {
            findings.report(
                    new Finding(
                            FindingCode.MEMBER_NOT_REACHED,
                            claim.id().toString(),
                            claim.id() + " wants to join, and nobody answers at " + claim.address()
                                    + ", where it says it is; it is seen at " + arrival.seenAt()),
                    nowNs);
        }
        refuse(
                arrival.seenAt(),
                new JoinReply(
                        arrival.join().get().attempt(),
                        JoinVerdict.NOT_REACHED,
                        Incarnation.NONE,
                        0,
                        Optional.of(arrival.seenAt())));
    }

    /** Somebody has decided on this node: one that cannot be reached has to be told why, or its operator never learns. */
    public void onVerdict(final JoinReply reply, final NodeAddress source, final long nowNs) {
        if (reply.verdict() == JoinVerdict.NOT_REACHED) {
            final boolean isAgain = wasNotReached;
            wasNotReached = true;
            if (!isAgain && reply.seenAt().equals(Optional.of(parts.self().address()))) {
                return; // this node may only have been slow to start
            }
            findings.report(
                    new Finding(
                            FindingCode.NOT_REACHED,
                            source.toString(),
                            source + " cannot reach this node at "
                                    + parts.self().address()
                                    + reply.seenAt()
                                            .map(seenAt -> " and sees it as " + seenAt)
                                            .orElse("")),
                    nowNs);
        } else if (reply.verdict() == JoinVerdict.ACCEPTED) {
            wasNotReached = false;
            findings.end(FindingCode.NOT_REACHED, source.toString());
        }
    }

    private void answer(
            final JoinRequest join,
            final long hash,
            final NodeAddress source,
            final JoinReply reply,
            final long nowNs) {
        if (reply.verdict() != JoinVerdict.ACCEPTED) {
            refuse(source, reply);
            return;
        }
        welcome(source, reply);
        final Generation life = join.incarnation().generation();
        replica.heard(join.id(), life.counter(), life.nonce(), join.ownVersion());
        final Member joiner = parts.table().find(hash);
        if (joiner != null) {
            memberSync.onJoin(joiner, nowNs);
            connections.onAdmitted(joiner, nowNs);
        }
    }

    /** With it the joiner knows a first member at once, even when it comes too often to be sent the whole table. */
    private void welcome(final NodeAddress joiner, final JoinReply reply) {
        parts.outbox().packet().tryJoinReply(reply);
        // Where ids and addresses are so long that it does not fit, the table has to do.
        parts.outbox().current().tryMember(parts.self().toClaim());
        parts.outbox().sendToStranger(joiner);
    }

    /** Sends a verdict that lets nobody in. */
    public void refuse(final NodeAddress destination, final JoinReply reply) {
        if (reply.verdict().isRefusal()) {
            parts.outbox().counters().incrementRelease(NodeCounter.JOINERS_REFUSED);
        }
        parts.outbox().packet().tryJoinReply(reply);
        parts.outbox().sendToStranger(destination);
    }
}

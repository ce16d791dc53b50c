package io.gossip.core.join;

import io.gossip.NodeId;
import io.gossip.core.flow.TrafficClass;
import io.gossip.core.membership.Gone;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberTable;
import io.gossip.core.send.ProtocolContext;
import io.gossip.core.task.TimedTask;
import io.gossip.core.wire.Letter;
import io.gossip.core.wire.LetterKind;
import io.gossip.core.wire.MemberClaim;
import io.gossip.core.wire.MemberState;
import io.gossip.core.wire.PacketEncoder;
import java.util.ArrayList;
import java.util.List;

/**
 * Asks peers in turn whether the failed members that count for this node's quorum have in fact left or been forgotten. No hash covers
 * departed members, so anti-entropy does not repair such an update if this node has missed it. The requests back off, and end when no
 * failed member counts. Protocol thread only.
 */
public final class LeaveRepair implements TimedTask {
    private static final int SCHEMA_VERSION = 4;
    private static final int MAX_MEMBERS_PER_REQUEST = 32;
    private static final int MIN_PAUSE_INTERVALS = 4;
    private static final int MAX_PAUSE_INTERVALS = 64;

    private final ProtocolContext context;
    private final MemberTable table;
    private final Gone gone;
    private final Handshakes handshakes;
    private final long intervalNs;
    private final boolean isOpen;
    private long pauseNs;
    private long nextNs = NEVER;
    private int peerCursor;
    private int memberCursor;

    /**
     * Creates the task.
     *
     * @param intervalNs the probe interval
     * @param isOpen whether the membership is OPEN; otherwise a leave does not affect the quorum, and this node only answers
     */
    public LeaveRepair(
            final ProtocolContext context,
            final Gone gone,
            final Handshakes handshakes,
            final long intervalNs,
            final boolean isOpen) {
        this.context = context;
        this.table = context.table();
        this.gone = gone;
        this.handshakes = handshakes;
        this.intervalNs = intervalNs;
        this.isOpen = isOpen;
    }

    /** Resets the backoff, because there may be a new failure, a peer that knows more, or further leaves to learn of. */
    public void onMembersChanged(final long nowNs) {
        if (isOpen && (table.countedSize() > table.presentCount() || gone.isAnyCounted())) {
            pauseNs = MIN_PAUSE_INTERVALS * intervalNs;
            nextNs = Math.min(nextNs, nowNs + pauseNs);
        }
    }

    @Override
    public long deadlineNs() {
        return nextNs;
    }

    @Override
    public void run(final long nowNs) {
        final List<NodeId> failed = new ArrayList<>(gone.countedIds());
        for (final Member member : table.failed()) {
            if (member.snapshot().counts()) {
                failed.add(member.id());
            }
        }
        if (failed.isEmpty()) {
            nextNs = NEVER;
            return;
        }
        nextNs = nowNs + pauseNs;
        pauseNs = Math.min(2 * pauseNs, MAX_PAUSE_INTERVALS * intervalNs);
        final Member peer = nextPeerOrNull();
        if (peer != null) {
            final long[] hashes = new long[Math.min(failed.size(), MAX_MEMBERS_PER_REQUEST)];
            for (int i = 0; i < hashes.length; i++) {
                memberCursor = (memberCursor + 1) % failed.size();
                hashes[i] = context.hash().of(failed.get(memberCursor));
            }
            handshakes.tryRequest(peer, LetterKind.FAILED, 0, Handshakes.encode(hashes), 0);
        }
    }

    private Member nextPeerOrNull() {
        final List<Member> peers = table.peers();
        for (int i = 0; i < peers.size(); i++) {
            peerCursor = (peerCursor + 1) % peers.size();
            final Member peer = peers.get(peerCursor);
            if (peer.isSchemaKnown() && peer.knowsSchema(SCHEMA_VERSION)) {
                return peer;
            }
        }
        return null;
    }

    /** Answers a request with at most one packet of updates about those of its members that have left. */
    public void onRequest(final Letter request, final Member source, final long nowNs) {
        if (!source.isPresent() || !context.outbox().flow().allows(TrafficClass.REPAIR)) {
            return;
        }
        final int count = Math.min(request.value().length / Long.BYTES, MAX_MEMBERS_PER_REQUEST);
        final PacketEncoder packet = context.outbox().packet();
        boolean hasUpdates = false;
        for (final long hash : Handshakes.decodeOrNull(request, count)) {
            final Member member = table.find(hash);
            final MemberClaim claim = member == null ? gone.claimOrNull(hash, nowNs) : member.toHearsay(nowNs);
            hasUpdates |= claim != null && claim.state() == MemberState.LEFT && packet.tryMember(claim);
        }
        if (hasUpdates) {
            context.outbox().sendPacket(source);
        }
    }
}

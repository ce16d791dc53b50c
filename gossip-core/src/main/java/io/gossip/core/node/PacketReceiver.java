package io.gossip.core.node;

import io.gossip.Generation;
import io.gossip.Incarnation;
import io.gossip.NodeAddress;
import io.gossip.NodeCounter;
import io.gossip.core.flow.TrafficClass;
import io.gossip.core.membership.ClaimOutcome;
import io.gossip.core.membership.Member;
import io.gossip.core.probe.PendingMember;
import io.gossip.core.probe.PingKind;
import io.gossip.core.wire.DeclarationMessage;
import io.gossip.core.wire.DigestKind;
import io.gossip.core.wire.JoinReply;
import io.gossip.core.wire.JoinRequest;
import io.gossip.core.wire.JoinVerdict;
import io.gossip.core.wire.Letter;
import io.gossip.core.wire.MemberClaim;
import io.gossip.core.wire.MemberState;
import io.gossip.core.wire.MessageHandler;
import io.gossip.core.wire.PacketOrigin;
import io.gossip.core.wire.ReportedStatus;
import io.gossip.core.wire.sbe.AckDecoder;
import io.gossip.core.wire.sbe.DeclarationDecoder;
import io.gossip.core.wire.sbe.DigestDecoder;
import io.gossip.core.wire.sbe.GenerationDecoder;
import io.gossip.core.wire.sbe.JoinDecoder;
import io.gossip.core.wire.sbe.JoinReplyDecoder;
import io.gossip.core.wire.sbe.LetterDecoder;
import io.gossip.core.wire.sbe.NackDecoder;
import io.gossip.core.wire.sbe.PartDecoder;
import io.gossip.core.wire.sbe.PingDecoder;
import io.gossip.core.wire.sbe.PingRequestDecoder;
import io.gossip.core.wire.sbe.RumorIdsDecoder;
import io.gossip.core.wire.sbe.ShareDecoder;
import io.gossip.core.wire.sbe.SketchDecoder;
import io.gossip.core.wire.sbe.SyncDecoder;
import io.gossip.core.wire.sbe.TakenDecoder;
import io.gossip.core.wire.sbe.ZoneShareDecoder;
import io.gossip.spi.Lane;
import io.gossip.spi.NioBuffer;
import io.gossip.store.ChunkSource;

/**
 * The list of messages: what becomes of each, in the order of docs/wire.md, with the reasons to ignore it first. Only members are
 * answered with data; a stranger gets an ack, a verdict on its join, and nothing else. Of all but claims and chunks a packet has
 * one: more of a kind would each be answered, and are passed over. Protocol thread only.
 */
final class PacketReceiver implements MessageHandler {
    private static final int BELIEVING_TICKS = 50;

    private final NodeMemory memory;
    private final NodeParts parts;
    private final Corrections corrections;
    private final WriteReceiver writes;
    private final LetterReceiver letters;
    private final GracefulLeave leave;
    private long nowNs;
    /** Hash of whose word the messages so far were, 0 for nobody's. */
    private long senderHash;
    /** A bit for each template that was read. */
    private int seenTemplates;

    /** Number of a ping of this node whose target holds this node for DOWN, by a nack before its ack. */
    private int denied;

    private boolean isDenied;

    /** Whether the packet answers any packet of this node, which shows that this node can send. */
    private boolean isAnswer;

    /** Whether the packet answers a join of this node. */
    private boolean isAnswerToJoin;
    /** Whole member tables are taken as they are until then. */
    private long believesUntilNs;

    /** A packet whose last part has come, else null. */
    private NioBuffer whole;

    PacketReceiver(final NodeMemory memory, final NodeParts parts, final GracefulLeave leave) {
        this.memory = memory;
        this.parts = parts;
        this.corrections = new Corrections(parts);
        this.writes = new WriteReceiver(parts);
        this.letters = new LetterReceiver(parts, leave);
        this.leave = leave;
    }

    /** This node knows nobody yet, or nobody any more. */
    void beginAnew(final long now) {
        believesUntilNs = now + BELIEVING_TICKS * memory.config.intervals().tickNs();
    }

    void beginRound(final long now) {
        nowNs = now;
        parts.assembly.dropStale(now);
        corrections.beginRound();
        writes.beginRound(now);
    }

    void beginPacket(final int bulkLength) {
        senderHash = 0;
        seenTemplates = 0;
        isAnswer = false;
        isAnswerToJoin = false;
        isDenied = false;
        corrections.beginPacket();
        writes.beginPacket(bulkLength);
        parts.broadcastReceiver.beginPacket();
    }

    /** The packet is done: pulls it gave rise to go to its sender. */
    void endPacket() {
        if (isFromMember()) {
            final Member sender = parts.table.find(senderHash);
            parts.pulls.flush(sender);
            parts.broadcastReceiver.endPacket(sender);
            parts.quorum.onPacket(sender, isAnswer, nowNs);
            parts.detector.ports().onPacketFrom(sender);
        } else {
            parts.pulls.discard();
        }
    }

    /** @return whether the packet came from a present member */
    boolean isFromMember() {
        return parts.table.findPresent(senderHash) != null;
    }

    /** @return whether the packet had no message of that template before; one that is not the first is counted */
    private boolean isFirst(final int template) {
        final boolean isFirst = (seenTemplates & 1 << template) == 0;
        seenTemplates |= 1 << template;
        if (!isFirst) {
            parts.outbox.counters().incrementRelease(NodeCounter.MESSAGES_REPEATED);
        }
        return isFirst;
    }

    /**
     * Looked up for each message: one may introduce its sender, and another make it forgotten.
     *
     * @return the member that sent the packet, null for a stranger
     */
    private Member sender(final PacketOrigin from) {
        senderHash = from.senderHash();
        return parts.table.find(senderHash);
    }

    /** @return the same if it is present, else null */
    private Member presentSender(final PacketOrigin from) {
        senderHash = from.senderHash();
        return parts.table.findPresent(senderHash);
    }

    @Override
    public void onPing(final PacketOrigin from, final PingDecoder ping) {
        if (!isFirst(PingDecoder.TEMPLATE_ID)) {
            return;
        }
        onOwnWord(from, ping.generation(), ping.refutation(), ping.ownVersion(), ping.status());
        onRootHash(from, ping.rootHash());
        parts.quorum.onPing(from.senderHash());
        final GenerationDecoder life = ping.generation();
        if (PingKind.of((int) ping.sequence()) == PingKind.ARRIVAL) {
            parts.pauseCheck.onValidation(from.senderHash(), life.counter(), nowNs);
        }
        parts.responder.onPing(from, (int) ping.sequence(), ping.target(), life.counter(), life.nonce());
        corrections.onPing(
                from,
                sender(from),
                ping.generation().counter(),
                ping.generation().nonce());
    }

    @Override
    public void onAck(final PacketOrigin from, final AckDecoder ack) {
        if (!isFirst(AckDecoder.TEMPLATE_ID)) {
            return;
        }
        isAnswer = true;
        final int sequence = (int) ack.sequence();
        final PingKind kind = PingKind.of(sequence);
        if (kind == PingKind.ARRIVAL && !parts.joiner.tryAck(from.senderHash(), sequence, nowNs)) {
            // First: it may make its sender a member, of whom all else is then noted.
            final GenerationDecoder life = ack.generation();
            parts.addressValidator.onAck(from, life.counter(), life.nonce(), sequence, nowNs);
        }
        onOwnWord(from, ack.generation(), ack.refutation(), ack.ownVersion(), ack.status());
        onRootHash(from, ack.rootHash());
        final boolean isReportedDown = isDenied && denied == sequence;
        parts.quorum.onAck(from.senderHash(), sequence, isReportedDown, nowNs);
        if (isReportedDown && isFromMember()) {
            parts.pauseCheck.onReportedDown(nowNs);
        }
        switch (kind) {
            case PROBE -> parts.detector.prober().onAck(from.lane(), from.senderHash(), sequence, nowNs);
            case REQUEST -> parts.pinger.onAck(sequence, nowNs);
            case RELAY -> parts.responder.onAck(sequence);
            case TRANSFER -> parts.bulk.onAck(from.senderHash(), sequence, nowNs);
            case CHECK -> parts.detector.verifier().onAck(from.senderHash(), sequence, nowNs);
            case ARRIVAL -> {} // as above
        }
    }

    /** What a member says of itself, directly: a sign of life, a bound on what is believable, maybe a refutation. */
    private void onOwnWord(
            final PacketOrigin from,
            final GenerationDecoder life,
            final long refutation,
            final long version,
            final int status) {
        final Member member = sender(from);
        if (member == null) {
            return;
        }
        member.snapshot().hear(memory.clock.time());
        parts.store.replica().heard(member.id(), life.counter(), life.nonce(), version);
        parts.antiEntropy.onOwnWord(member, life.counter(), life.nonce(), version, nowNs);
        parts.lags.onOwnVersion(member.hash(), life.counter(), life.nonce(), version, nowNs);
        parts.keptRecords.onOwnVersion(member, life.counter(), life.nonce(), version);
        parts.shortages.onOwnerVersion(member.hash(), life.counter(), life.nonce(), version, nowNs);
        if (parts.membership.isForgery(member, life.counter())) {
            parts.reaper.forget(member);
            parts.memberSync.onDifference(from.source(), nowNs);
            return;
        }
        final Incarnation known = member.incarnation();
        final int order = Generation.compare(
                life.counter(),
                life.nonce(),
                known.generation().counter(),
                known.generation().nonce());
        // A new life may have a new address, which a ping does not tell: that takes a join.
        if (order == 0) {
            if (from.lane() == Lane.BEST_EFFORT
                    && parts.outbox.destinations().isElsewhere(member.address(), from.source())) {
                parts.joinHandler.onMoved(member, from.source(), nowNs);
            }
            onRefutation(member, refutation, from.source());
            // After that: a return makes void what was reported before.
            parts.table.report(member, ReportedStatus.fromCode(status), from.schemaVersion());
            member.isOnlooker(status == ReportedStatus.ONLOOKER);
        } else if (order > 0) {
            // It restarted faster than anybody noticed, and may know nobody: introduces itself and asks for its word.
            parts.memberSync.onDifference(member.address(), nowNs);
        }
    }

    /**
     * The member itself says how often it has refuted in the life that is held of it. A move raises that number, too. Taken with the old
     * address, it would make the news of the move look old. So from another host only the member's claim counts.
     */
    private void onRefutation(final Member member, final long refutation, final NodeAddress source) {
        final Incarnation known = member.incarnation();
        if (refutation <= known.refutation()) {
            return;
        }
        if (member.isPresent() && !parts.outbox.destinations().isOnHostOf(member.address(), source)) {
            // A suspected member behind a NAT looks the same, so its table is asked for: that has its claim.
            parts.memberSync.onDifference(member.address(), nowNs);
        } else {
            final Incarnation inc = new Incarnation(known.generation(), refutation);
            final MemberClaim claim =
                    new MemberClaim(MemberState.ALIVE, member.id(), member.hash(), member.address(), inc, 0, false);
            if (parts.membership.apply(claim, true, false, nowNs) == ClaimOutcome.UNREACHED) {
                parts.joinHandler.onHearsay(claim, nowNs);
            }
        }
    }

    private void onRootHash(final PacketOrigin from, final long rootHash) {
        final Member member = presentSender(from);
        if (member != null) {
            final long hashedVersion = hashedVersion();
            final boolean isSame = rootHash == parts.rootHash.getAsLong();
            parts.antiEntropy.onRootHash(member, isSame);
            if (isSame) {
                parts.boundaryClient.onAgreement();
                leave.onAgreement();
                parts.joinProgress.onTable();
                parts.unicast.onAgreement(member, hashedVersion);
            }
        }
    }

    /**
     * Returns the version up to which a root hash that is computed after this call covers this node's writes, or {@link Long#MAX_VALUE}
     * if it covers all so far. It omits the overwrites that are not folded yet.
     */
    private long hashedVersion() {
        final long version = memory.self().version();
        final long foldedVersion = memory.self().foldedVersion();
        return foldedVersion < version ? foldedVersion : Long.MAX_VALUE;
    }

    @Override
    public void onPingRequest(final PacketOrigin from, final PingRequestDecoder request) {
        if (isFirst(PingRequestDecoder.TEMPLATE_ID) && sender(from) != null) {
            parts.responder.onPingRequest(from, (int) request.sequence(), request.target(), request.budgetUs(), nowNs);
        }
    }

    @Override
    public void onNack(final PacketOrigin from, final NackDecoder nack) {
        if (isFirst(NackDecoder.TEMPLATE_ID)) {
            denied = (int) nack.sequence();
            isDenied = true;
            parts.detector.prober().onNack(from.senderHash(), (int) nack.sequence());
        }
    }

    @Override
    public void onMember(final PacketOrigin from, final MemberClaim claim) {
        sender(from);
        if (parts.reaper.tryBury(claim, nowNs)) {
            return;
        }
        final boolean isOwnWord = claim.idHash() == from.senderHash() && claim.state() == MemberState.ALIVE;
        switch (parts.membership.apply(claim, isOwnWord, isBelieved(from, claim), nowNs)) {
            case UNREACHED -> onUnverified(from, claim);
            case SELF -> corrections.onClaimAboutSelf(from, claim, nowNs);
            case GONE -> corrections.onGone(from, claim);
            case REFUSED -> parts.outbox.counters().incrementRelease(NodeCounter.CLAIMS_REFUSED);
            default -> {}
        }
        final Member member = parts.joinProgress.hasTable() ? null : parts.table.find(claim.idHash());
        if (member != null && !member.isPresent()) {
            parts.boundaryClient.onDeparted(member, from.lane() == Lane.RELIABLE, nowNs);
        }
    }

    /** Verifies the member's address, unless this node has just started and fetches the sender's whole table instead. */
    private void onUnverified(final PacketOrigin from, final MemberClaim claim) {
        final Member sender = presentSender(from);
        final boolean mayFetch = nowNs < believesUntilNs && sender != null && parts.table.find(claim.idHash()) == null;
        if (!mayFetch || !parts.memberSync.onUnknownMember(sender, nowNs)) {
            parts.joinHandler.onHearsay(claim, nowNs);
        }
    }

    /**
     * Whoever answers a join of this node says who it is in the same packet. Tables that come soon after the start are believed as they
     * are: there is nobody yet whom they could harm, and a crowd that starts at once need not ask each other.
     */
    private boolean isBelieved(final PacketOrigin from, final MemberClaim claim) {
        return (isAnswerToJoin
                        && parts.outbox.destinations().leadsTo(claim.address(), from.source())
                        && parts.joinHandler.patienceNs(PendingMember.of(claim), nowNs) == 0)
                || (from.lane() == Lane.RELIABLE && nowNs < believesUntilNs && claim.idHash() != from.senderHash());
    }

    @Override
    public void onJoin(final PacketOrigin from, final JoinRequest join) {
        final long hash = parts.store.hash().of(join.id());
        if (!isFirst(JoinDecoder.TEMPLATE_ID)
                || hash != from.senderHash()
                || from.lane() != Lane.BEST_EFFORT
                || !parts.outbox.flow().allows(TrafficClass.UNKNOWN_PEER)) {
            return;
        }
        if (hash == parts.self.hash()) {
            onJoinOfOwnName(from, join);
            return;
        }
        final Member held = parts.table.find(hash);
        if (held != null
                && parts.membership.isForgery(
                        held, join.incarnation().generation().counter())) {
            parts.reaper.forget(held);
        }
        parts.joinHandler.onJoin(join, hash, from.source(), nowNs);
    }

    /** Somebody with this node's own id: itself, by an alias of its address, or a clone. */
    private void onJoinOfOwnName(final PacketOrigin from, final JoinRequest join) {
        final Incarnation own = parts.self.incarnation();
        if (join.incarnation().equals(own)) {
            parts.joinHandler.refuse(
                    from.source(), new JoinReply(join.attempt(), JoinVerdict.ACCEPTED, own, parts.self.version()));
            return;
        }
        parts.defence.onClaim(join.toClaim(parts.self.hash()), nowNs);
        parts.joinHandler.refuse(
                from.source(),
                new JoinReply(join.attempt(), JoinVerdict.OUTBID, parts.self.incarnation(), parts.self.version()));
    }

    @Override
    public void onForeignJoin(final PacketOrigin from, final JoinRequest join) {
        if (isFirst(JoinDecoder.TEMPLATE_ID)
                && corrections.isAnyLeft()
                && from.lane() == Lane.BEST_EFFORT
                && parts.outbox.flow().allows(TrafficClass.UNKNOWN_PEER)) {
            final JoinVerdict verdict = join.clusterId().equals(memory.config.clusterId())
                    ? JoinVerdict.OTHER_VERSION
                    : JoinVerdict.OTHER_CLUSTER;
            parts.joinHandler.refuse(from.source(), new JoinReply(join.attempt(), verdict, Incarnation.NONE, 0));
        }
    }

    @Override
    public void onJoinReply(final PacketOrigin from, final JoinReply reply) {
        if (!isFirst(JoinReplyDecoder.TEMPLATE_ID) || !parts.joiner.onReply(reply, from.senderHash(), nowNs)) {
            return;
        }
        isAnswer = true;
        isAnswerToJoin = true;
        parts.joinHandler.onVerdict(reply, from.source(), nowNs);
        if (reply.verdict() == JoinVerdict.OUTBID && !parts.defence.isGivingWay(nowNs)) {
            final boolean isOver = reply.known().refutation() == Incarnation.MAX_REFUTATION;
            parts.defence.onClaim(
                    new MemberClaim(
                            isOver ? MemberState.LEFT : MemberState.ALIVE,
                            parts.self.id(),
                            parts.self.hash(),
                            parts.self.address(),
                            reply.known(),
                            0,
                            true),
                    nowNs);
            parts.defence.onData(reply.known().generation(), reply.knownVersion(), nowNs);
        }
    }

    @Override
    public void onForeignJoinReply(final PacketOrigin from, final JoinReply reply) {
        if (isFirst(JoinReplyDecoder.TEMPLATE_ID)) {
            parts.joiner.onReply(reply, 0, nowNs);
        }
    }

    @Override
    public void onSync(final PacketOrigin from, final SyncDecoder sync) {
        final Member member = isFirst(SyncDecoder.TEMPLATE_ID) ? presentSender(from) : null;
        if (member == null) {
            return;
        }
        if (from.lane() == Lane.RELIABLE) {
            // The last of a whole table: who was not in it is unknown there, too.
            parts.earlier.release();
            parts.joinProgress.onTable();
        }
        if ((sync.flags() & 1) != 0 && parts.memberSync.onRequest(member, nowNs)) {
            parts.antiEntropy.meet(member);
        }
    }

    @Override
    public void onDeclaration(final PacketOrigin from, final DeclarationMessage message) {
        final Member member = isFirst(DeclarationDecoder.TEMPLATE_ID) ? presentSender(from) : null;
        if (member != null) {
            parts.quorum.onDeclaration(member, message, nowNs);
        }
    }

    @Override
    public void onDigest(final PacketOrigin from, final DigestDecoder digest) {
        final Member member = isFirst(DigestDecoder.TEMPLATE_ID) ? presentSender(from) : null;
        if (member == null) {
            return;
        }
        if (digest.kind() == DigestKind.OFFER.code()) {
            onMembersHash(member, digest.membersHash());
        }
        parts.antiEntropy.onDigest(member, digest, nowNs);
    }

    private void onMembersHash(final Member member, final long membersHash) {
        if (membersHash == parts.table.hash()) {
            parts.joinProgress.onTable();
            return;
        }
        parts.antiEntropy.onOtherMembers(nowNs);
        if (parts.news.isEmpty()) {
            parts.memberSync.onDifference(member.address(), nowNs);
        }
    }

    @Override
    public void onChunk(final PacketOrigin from, final ChunkSource chunk) {
        senderHash = from.senderHash();
        writes.onChunk(senderHash, chunk);
    }

    @Override
    public void onRumorIds(final PacketOrigin from, final RumorIdsDecoder rumors) {
        if (isFirst(RumorIdsDecoder.TEMPLATE_ID)) {
            senderHash = from.senderHash();
            writes.onRumorIds(senderHash, rumors);
        }
    }

    @Override
    public void onShare(final PacketOrigin from, final ShareDecoder share) {
        parts.broadcastReceiver.onRange(false, share.rangeFrom(), share.rangeTo(), (int) share.token());
    }

    @Override
    public void onZoneShare(final PacketOrigin from, final ZoneShareDecoder share) {
        parts.broadcastReceiver.onRange(true, share.rangeFrom(), share.rangeTo(), (int) share.token());
    }

    @Override
    public void onTaken(final PacketOrigin from, final TakenDecoder taken) {
        final Member member = presentSender(from);
        if (member != null) {
            isAnswer = true;
            for (final TakenDecoder.TokensDecoder one : taken.tokens()) {
                parts.broadcaster.onTaken(member, from.lane(), (int) one.token(), nowNs);
            }
        }
    }

    @Override
    public void onLetter(final PacketOrigin from, final LetterDecoder letter) {
        final Member member = isFirst(LetterDecoder.TEMPLATE_ID) ? sender(from) : null;
        if (member != null) {
            letters.onLetter(Letter.read(letter), member, nowNs);
        }
    }

    @Override
    public void onSketch(final PacketOrigin from, final SketchDecoder sketch) {
        final Member member = isFirst(SketchDecoder.TEMPLATE_ID) ? presentSender(from) : null;
        if (member != null) {
            onMembersHash(member, sketch.membersHash());
            parts.antiEntropy.onSketch(member, sketch, nowNs);
        }
    }

    @Override
    public void onPart(final PacketOrigin from, final PartDecoder part) {
        if (isFirst(PartDecoder.TEMPLATE_ID) && presentSender(from) != null) {
            whole = parts.assembly.addOrNull(from.senderHash(), part, nowNs);
            if (whole != null && part.count() > 1) {
                parts.paths.onFragmented(presentSender(from), nowNs);
            }
        }
    }

    /** @return the packet that has come in parts, the last one in the packet before; else null */
    NioBuffer takeWholeOrNull() {
        final NioBuffer taken = whole;
        whole = null;
        return taken;
    }
}

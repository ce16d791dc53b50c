package io.gossip.core.node;

import io.gossip.Generation;
import io.gossip.NodeCounter;
import io.gossip.core.antientropy.MergeLimiter;
import io.gossip.core.membership.Member;
import io.gossip.core.node.NodeReactions.Way;
import io.gossip.core.wire.sbe.RumorIdsDecoder;
import io.gossip.store.ChunkSource;
import io.gossip.store.KeyedHash;
import io.gossip.store.MergeOutcome;
import io.gossip.store.OwnerDigest;

/** Takes in the writes of a packet: merges chunks into the store, and pulls the writes that are missing or only named. Protocol thread only. */
final class WriteReceiver {
    private final NodeParts parts;
    private final MergeLimiter merged;
    private final OwnerDigest visible = new OwnerDigest();
    private long nowNs;

    /** The length of the packet if it came on the reliable lane or in fragments, otherwise 0. */
    private int bulkLength;

    /** The sender of the current message. */
    private long senderHash;

    WriteReceiver(final NodeParts parts) {
        this.parts = parts;
        this.merged = new MergeLimiter(parts.store);
    }

    void beginRound(final long now) {
        nowNs = now;
    }

    void beginPacket(final int bulkMessageLength) {
        bulkLength = bulkMessageLength;
        merged.beginPacket();
    }

    void onChunk(final long sender, final ChunkSource chunk) {
        senderHash = sender;
        final boolean isBroadcast = parts.broadcastReceiver.takeAnnounced() && isFromMember();
        try {
            take(chunk, isBroadcast);
        } finally {
            parts.reactions.way(Way.OTHER);
        }
        if (isBroadcast) {
            if (parts.store.replica().visible(chunk.ownerHash(), visible)
                    && chunk.fromVersionExclusive() < visible.frontier()) {
                parts.broadcaster.onBroadcastReceived(chunk.ownerHash(), chunk.fromVersionExclusive());
            }
            final int lifeTag = parts.store.hash().ofLife(chunk.counter(), chunk.nonce());
            parts.broadcastReceiver.onWrite(
                    chunk.ownerHash(), lifeTag, (int) chunk.targetVersion(), false, senderHash, nowNs);
        }
    }

    private void take(final ChunkSource chunk, final boolean isBroadcast) {
        parts.reactions.way(isBroadcast ? Way.BROADCAST : chunk.isRumor() ? Way.RUMOR : Way.OTHER);
        // Once the merge limit is reached, pull the rest of the record in one piece.
        final MergeOutcome outcome = merged.contains(chunk.ownerHash()) ? MergeOutcome.PULL : merge(chunk);
        if (bulkLength > 0 && (outcome == MergeOutcome.IGNORED || outcome == MergeOutcome.PULL) && isFromMember()) {
            parts.pulls.downloads().onDuplicate(chunk.ownerHash(), senderHash, bulkLength, nowNs);
        }
        switch (outcome) {
            case PULL -> {
                onNews(chunk.ownerHash());
                pull(chunk.ownerHash(), isBroadcast);
            }
            case STAGED -> {
                if (isFromMember()) {
                    onStaged(chunk);
                }
            }
            case SELF_OUTBID ->
                parts.defence.onData(new Generation(chunk.counter(), chunk.nonce()), chunk.targetVersion(), nowNs);
            case IGNORED -> parts.outbox.counters().incrementRelease(NodeCounter.CHUNKS_KNOWN);
            case REFUSED -> {
                // A doubted chunk may be merged here, and is not passed on as a rumor then.
                parts.reactions.way(isBroadcast ? Way.BROADCAST : Way.OTHER);
                if (!isFromMember() || !parts.versionJumps.tryClear(chunk, nowNs)) {
                    parts.outbox.counters().incrementRelease(NodeCounter.CHUNKS_REFUSED);
                    parts.shortages.onRefused(chunk, nowNs);
                }
            }
            case NOT_HELD -> parts.outbox.counters().incrementRelease(NodeCounter.CHUNKS_NOT_HELD);
            default -> {}
        }
    }

    private void onStaged(final ChunkSource chunk) {
        parts.pulls.onStaged(chunk.ownerHash());
        if (bulkLength > 0) {
            final Member sender = parts.table.find(senderHash);

            parts.pulls.downloads().onStaged(chunk, bulkLength, sender, parts.broadcaster.timeoutNs(sender), nowNs);
        }
    }

    private void onAnnounced(final RumorIdsDecoder.IdsDecoder id) {
        final Member sender = parts.table.find(senderHash);
        final long timeoutNs = parts.broadcaster.timeoutNs(sender);
        parts.pulls
                .downloads()
                .onAnnounced(id.owner(), (int) id.generationTag(), (int) id.versionLow(), sender, timeoutNs, nowNs);
    }

    private void pull(final long owner, final boolean isBroadcast) {
        if (isBroadcast && parts.broadcaster.writesOften(owner)) {
            parts.pulls.wantSoon(owner, parts.broadcaster.timeoutNs(parts.table.find(senderHash)), nowNs);
        } else {
            parts.pulls.wantRumor(owner, nowNs);
        }
    }

    private MergeOutcome merge(final ChunkSource chunk) {
        if (bulkLength > 0
                && chunk.toVersion() < chunk.targetVersion()
                && !parts.pulls.downloads().tryAdmit(chunk, senderHash, bulkLength, nowNs)) {
            return MergeOutcome.IGNORED;
        }
        MergeOutcome outcome = parts.store.replica().merge(chunk);
        if (outcome == MergeOutcome.REFUSED && parts.versionJumps.tryTrustOwner(chunk, senderHash)) {
            outcome = parts.store.replica().merge(chunk);
        }
        merged.add(chunk.ownerHash(), outcome);
        return outcome;
    }

    void onRumorIds(final long sender, final RumorIdsDecoder rumors) {
        senderHash = sender;
        final boolean isAnnounced = parts.broadcastReceiver.takeAnnounced() && isFromMember();
        for (final RumorIdsDecoder.IdsDecoder id : rumors.ids()) {
            if (isAnnounced) {
                parts.broadcastReceiver.onWrite(
                        id.owner(), (int) id.generationTag(), (int) id.versionLow(), true, senderHash, nowNs);
            }
            // This includes the local record: a peer with an unknown write of it replies with that write, which this
            // node then outbids.
            if (parts.store.replica().visible(id.owner(), visible)
                    && isNews((int) id.generationTag(), (int) id.versionLow())) {
                final boolean isSeen = visible.lifeTag() != KeyedHash.NO_LIFE;
                if (!isSeen || (int) id.generationTag() == visible.lifeTag()) {
                    onNews(id.owner());
                    if (isAnnounced && id.owner() != parts.self.hash()) {
                        onAnnounced(id);
                    }
                }
                pull(id.owner(), isAnnounced);
            }
        }
    }

    /** Generation tags are not ordered, so the receiver of the pull decides which generation is newer. */
    private boolean isNews(final int generationTag, final int versionLow) {
        return generationTag != visible.lifeTag() || versionLow - (int) visible.frontier() > 0;
    }

    /** Schedules repeated pulls, unless the sender is not a member or the record is this node's own. */
    private void onNews(final long owner) {
        if (isFromMember() && owner != parts.self.hash()) {
            parts.pulls.onNews(owner, nowNs);
        }
    }

    private boolean isFromMember() {
        return parts.table.findPresent(senderHash) != null;
    }
}

package io.gossip.core.spread;

import io.gossip.core.wire.PacketEncoder;
import io.gossip.store.ChunkFlags;
import io.gossip.store.ChunkSink;
import io.gossip.store.CutOutcome;
import io.gossip.store.ForwardingChunkSink;
import io.gossip.store.OwnerDigest;
import io.gossip.store.Replica;

/** Puts the newest writes of an owner into a packet, or their id where they are too long for one. Protocol thread only. */
final class ShareWriter {
    /** The writes of a series take more bytes than that, and those before the newest more than half of it. Below, little is saved. */
    private static final int SERIES_LENGTH = 200;

    private static final int NO_ROOM = Integer.MAX_VALUE;

    private final Outbox outbox;
    private final Replica replica;
    private final RecentVersions recent;
    private final OwnerDigest visible = new OwnerDigest();
    private final QuietSink quiet = new QuietSink();

    ShareWriter(final Outbox outbox, final Replica replica, final RecentVersions recent) {
        this.outbox = outbox;
        this.replica = replica;
        this.recent = recent;
    }

    /**
     * Adds a share and the writes behind it to the packet under construction.
     *
     * @return COMPLETE, or NOTHING when there are no writes, or NO_ROOM in a packet that is not empty
     */
    CutOutcome add(final OpenShare share) {
        final PacketEncoder packet = outbox.current();
        final int position = packet.position();
        final boolean isAlone = packet.isEmpty();
        final boolean isAnnounced = share.ring.isByZone
                ? packet.tryZoneShare(share.from, share.to, share.toldToken)
                : packet.tryShare(share.from, share.to, share.toldToken);
        if (!isAnnounced) {
            return CutOutcome.NO_ROOM;
        }
        final long fromVersionExclusive = share.isOfSeries ? share.fromVersionExclusive : recent.before(share.owner);
        CutOutcome outcome = replica.cutRumor(share.owner, fromVersionExclusive, packet.chunkSink());
        if (outcome == CutOutcome.NO_ROOM && isAlone) {
            outcome = share.isOfSeries ? addId(share.owner, packet) : cutLast(share.owner, packet, packet.chunkSink());
        }
        if (outcome != CutOutcome.COMPLETE) {
            packet.cutBack(position);
        }
        return outcome;
    }

    /**
     * A series is many writes in a moment that do not replace each other, such as events. If each went with those before it, as other writes
     * do, the copies would take many times the bytes of the writes.
     *
     * @return whether the owner's last writes are one
     */
    boolean isSeries(final long owner) {
        if (!recent.writesOften(owner)) {
            return false;
        }
        final int length = lengthAfter(owner, recent.before(owner));
        return length > SERIES_LENGTH
                && (length == NO_ROOM || length - lengthAfter(owner, recent.last(owner)) > SERIES_LENGTH / 2);
    }

    /** @return whether the newest writes of an owner leave room for as many again in their packet */
    boolean hasRoomForMore(final long owner) {
        return lengthAfter(owner, recent.last(owner)) <= outbox.packetMost() / 2;
    }

    /** @return length of a packet with the writes after that version, {@link #NO_ROOM} where they fit none */
    private int lengthAfter(final long owner, final long fromVersionExclusive) {
        final PacketEncoder packet = outbox.packet();
        final CutOutcome outcome = replica.cutRumor(owner, fromVersionExclusive, packet.chunkSink());
        return outcome == CutOutcome.NO_ROOM ? NO_ROOM : packet.position();
    }

    /** @return length of a packet with the writes of an owner, 0 without any */
    int length(final long owner) {
        final PacketEncoder packet = outbox.packet();
        packet.tryShare(0, 0, 0);
        return cut(owner, packet, packet.chunkSink()) == CutOutcome.COMPLETE ? packet.position() : 0;
    }

    /** @return whether there is a new packet with the writes for one who shall not tell them on */
    boolean tryTell(final long owner) {
        final PacketEncoder packet = outbox.packet();
        return cut(owner, packet, quiet.to(packet.chunkSink())) == CutOutcome.COMPLETE;
    }

    private CutOutcome cut(final long owner, final PacketEncoder packet, final ChunkSink sink) {
        final CutOutcome outcome = replica.cutRumor(owner, recent.before(owner), sink);
        return outcome == CutOutcome.NO_ROOM ? cutLast(owner, packet, sink) : outcome;
    }

    private CutOutcome cutLast(final long owner, final PacketEncoder packet, final ChunkSink sink) {
        final CutOutcome outcome = replica.cutRumor(owner, recent.last(owner), sink);
        return outcome == CutOutcome.NO_ROOM ? addId(owner, packet) : outcome;
    }

    private CutOutcome addId(final long owner, final PacketEncoder packet) {
        if (!replica.visible(owner, visible) || !packet.tryBeginRumorIds()) {
            return CutOutcome.NOTHING;
        }
        packet.tryRumorId(visible.ownerHash(), visible.lifeTag(), (int) visible.frontier());
        packet.endRumorIds();
        return CutOutcome.COMPLETE;
    }

    /** Takes out that it is a rumor, which its receiver would spread. */
    private static final class QuietSink extends ForwardingChunkSink {
        QuietSink to(final ChunkSink sink) {
            forwardTo(sink);
            return this;
        }

        @Override
        public boolean tryBegin(
                final long ownerHash,
                final long counter,
                final long nonce,
                final long fromVersionExclusive,
                final long targetVersion,
                final long purgeFloor,
                final int flags) {
            final int quietFlags = flags & ~ChunkFlags.RUMOR;
            return super.tryBegin(
                    ownerHash, counter, nonce, fromVersionExclusive, targetVersion, purgeFloor, quietFlags);
        }
    }
}

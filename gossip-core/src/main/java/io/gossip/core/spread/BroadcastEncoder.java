package io.gossip.core.spread;

import io.gossip.core.send.Outbox;
import io.gossip.core.wire.PacketEncoder;
import io.gossip.store.ChunkFlags;
import io.gossip.store.ChunkSink;
import io.gossip.store.CutOutcome;
import io.gossip.store.ForwardingChunkSink;
import io.gossip.store.OwnerDigest;
import io.gossip.store.Replica;

/** Encodes the newest writes of an owner as a broadcast, or their id if they do not fit a datagram. Protocol thread only. */
final class BroadcastEncoder {
    /** Shorter recent writes are cheap to repeat, so they never count as a series. */
    private static final int SERIES_LENGTH = 200;

    private static final int NO_ROOM = Integer.MAX_VALUE;

    private final Outbox outbox;
    private final Replica replica;
    private final RecentVersions recent;
    private final OwnerDigest visible = new OwnerDigest();
    private final QuietSink quiet = new QuietSink();

    BroadcastEncoder(final Outbox outbox, final Replica replica, final RecentVersions recent) {
        this.outbox = outbox;
        this.replica = replica;
        this.recent = recent;
    }

    /**
     * Adds a broadcast to the packet under construction.
     *
     * @return COMPLETE, NOTHING if there are no writes, or NO_ROOM if the packet is not empty and too full
     */
    CutOutcome add(final UnackedBroadcast broadcast) {
        final PacketEncoder packet = outbox.current();
        final int position = packet.position();
        final boolean isAlone = packet.isEmpty();
        final boolean isAnnounced = broadcast.tree.isByZone
                ? packet.tryZoneShare(broadcast.from, broadcast.to, broadcast.wireToken)
                : packet.tryShare(broadcast.from, broadcast.to, broadcast.wireToken);
        if (!isAnnounced) {
            return CutOutcome.NO_ROOM;
        }
        final long fromVersionExclusive =
                broadcast.isOfSeries ? broadcast.fromVersionExclusive : recent.before(broadcast.owner);
        // An attempt scans every write since that version, which is expensive for the retransmissions of a fast series.
        CutOutcome outcome = broadcast.isOfSeries && recent.isOversized(broadcast.owner, fromVersionExclusive)
                ? CutOutcome.NO_ROOM
                : replica.cutRumor(broadcast.owner, fromVersionExclusive, packet.chunkSink());
        if (outcome == CutOutcome.NO_ROOM && isAlone && broadcast.isOfSeries) {
            recent.onOversized(broadcast.owner, fromVersionExclusive);
            outcome = addId(broadcast.owner, packet);
        } else if (outcome == CutOutcome.NO_ROOM && isAlone) {
            outcome = cutLast(broadcast.owner, packet, packet.chunkSink());
        }
        if (outcome != CutOutcome.COMPLETE) {
            packet.cutBack(position);
        }
        return outcome;
    }

    /**
     * Returns whether the latest writes of the owner form a series: many writes in quick succession that do not replace each other,
     * such as events. Repeating their predecessors with each of them, as with other writes, would multiply the traffic.
     *
     * @param isConstrained whether bandwidth is so scarce that even a short repetition is too expensive
     */
    boolean isSeries(final long owner, final boolean isConstrained) {
        if (!recent.writesOften(owner)) {
            return false;
        }
        final int minLength = isConstrained ? 0 : SERIES_LENGTH;
        final int maxLength = outbox.maxPacketLength();
        final int newestLength = Math.min(maxLength, lengthAfter(owner, recent.last(owner), maxLength));
        final int limit = Math.min(maxLength, Math.max(minLength, newestLength + minLength / 2));
        return lengthAfter(owner, recent.before(owner), limit) == NO_ROOM;
    }

    /** Returns whether later writes of the owner have been broadcast since, whose receivers pull what they have missed. */
    boolean isSuperseded(final long owner, final long fromVersionExclusive) {
        return recent.last(owner) > fromVersionExclusive;
    }

    /** Returns whether the newest writes of the owner fill at most half of a packet. */
    boolean hasRoomForMore(final long owner) {
        return lengthAfter(owner, recent.last(owner), outbox.maxPacketLength() / 2) != NO_ROOM;
    }

    /** Returns the length of a packet with the writes after that version, or {@link #NO_ROOM} as soon as it exceeds the limit. */
    private int lengthAfter(final long owner, final long fromVersionExclusive, final int limit) {
        final PacketEncoder packet = outbox.packet();
        packet.limit(limit);
        final CutOutcome outcome = replica.cutRumor(owner, fromVersionExclusive, packet.chunkSink());
        return outcome == CutOutcome.NO_ROOM ? NO_ROOM : packet.position();
    }

    /** Returns the length of a broadcast of the owner, or 0 if it has no writes. */
    int length(final long owner) {
        final PacketEncoder packet = outbox.packet();
        packet.tryShare(0, 0, 0);
        return cut(owner, packet, packet.chunkSink()) == CutOutcome.COMPLETE ? packet.position() : 0;
    }

    /** Returns the length of a packet with only this broadcast. */
    int length(final UnackedBroadcast broadcast) {
        final PacketEncoder packet = outbox.packet();
        add(broadcast);
        return packet.position();
    }

    /** Begins a packet with the writes for a member that must not forward them, and returns whether there are any. */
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

    /** Clears the rumor flag, which would make the receiver spread the chunk. */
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

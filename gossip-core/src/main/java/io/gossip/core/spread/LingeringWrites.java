package io.gossip.core.spread;

import io.gossip.core.membership.Member;
import io.gossip.core.send.Outbox;
import io.gossip.core.task.TimedTask;
import io.gossip.core.wire.PacketEncoder;
import io.gossip.store.ChunkSink;
import io.gossip.store.CutOutcome;
import io.gossip.store.EntryKind;
import io.gossip.store.ForwardingChunkSink;
import io.gossip.store.Replica;
import org.agrona.DirectBuffer;

/**
 * Hands the local writes that may wait to a {@link WriteCollector}, and tracks them until its broadcast has come back to this node. After
 * the linger, this node reminds the collector. If the writes still do not return, it broadcasts them itself. Protocol thread only;
 * allocates nothing.
 */
final class LingeringWrites {
    /** The time after the reminder in which a write must return. It allows for several hops on the local network, each with a loss. */
    private static final long GRACE_NS = 100_000_000;

    /** After a write has not returned, no write lingers for this long, which relieves an overloaded collector. */
    private static final long PAUSE_NS = 3_000_000_000L;

    /** The prefix of the library's own keys, which hold zones, leases and services. */
    private static final String LIBRARY_PREFIX = "gossip.";

    private static final long NONE = Long.MAX_VALUE;

    private final long lingerNs;
    private final Outbox outbox;
    private final Replica replica;
    private final UrgencyFilter filter = new UrgencyFilter();
    private final RelayPolicy relays;
    private final RetransmitQueue retransmits;
    private final WriteCollector localCollector;
    private final QueuedBroadcast reminder = new QueuedBroadcast();

    /** The member that got the latest write, or null if this node holds it. */
    private Member collectorOrNull;

    private boolean hasReminded;

    /** The version before the writes that have not returned, or {@link #NONE}. */
    private long fromVersionExclusive = NONE;

    private long toVersion;
    /** The writes up to this version do not wait. */
    private long urgentVersion;

    private long deadlineNs = TimedTask.NEVER;
    private long pausedUntilNs = Long.MIN_VALUE;

    LingeringWrites(
            final long lingerNs,
            final Outbox outbox,
            final Replica replica,
            final RelayPolicy relays,
            final RetransmitQueue retransmits,
            final WriteCollector localCollector) {
        this.lingerNs = lingerNs;
        this.relays = relays;
        this.retransmits = retransmits;
        this.localCollector = localCollector;
        this.outbox = outbox;
        this.replica = replica;
    }

    boolean isEnabled() {
        return lingerNs > 0;
    }

    boolean isEmpty() {
        return fromVersionExclusive == NONE;
    }

    /** Hands a local broadcast to the collector if its writes may wait, and if all waiting writes together fill at most half of a packet. */
    boolean tryAdd(final QueuedBroadcast queued, final long nowNs) {
        final long from = Math.min(fromVersionExclusive, queued.fromVersionExclusive);
        // A series fills its own packets. A few writes in a row may look like one, but then the first is waiting
        // already.
        if (nowNs < pausedUntilNs || from < urgentVersion || (queued.isOfSeries && isEmpty())) {
            return false;
        }
        final PacketEncoder packet = outbox.packet();
        if (replica.cutRumor(queued.owner, from, filter.to(packet.chunkSink())) != CutOutcome.COMPLETE
                || packet.position() > outbox.maxPacketLength() / 2) {
            return false;
        }
        if (isEmpty()) {
            beginWait(from, nowNs);
        }
        toVersion = filter.version;
        collectorOrNull = relays.collectorOrNull(queued.tree, nowNs);
        if (collectorOrNull == null) {
            localCollector.add(queued.owner, from, nowNs);
        } else {
            queued.length = outbox.maxPacketLength();
            reminder.repeat(queued);
            retransmits.send(queued, 0, -1, collectorOrNull, nowNs);
        }
        return true;
    }

    /** The margin lets the broadcast of a collector with the same linger return without a reminder. */
    private void beginWait(final long from, final long nowNs) {
        fromVersionExclusive = from;
        deadlineNs = nowNs + lingerNs + RetransmitQueue.MIN_TIMEOUT_NS;
        hasReminded = false;
    }

    /** Notes that another member's broadcast has carried the local writes up to a version. */
    void onReturned(final long version, final long nowNs) {
        if (version >= toVersion) {
            clear();
        } else if (version > fromVersionExclusive) {
            beginWait(version, nowNs);
        }
    }

    /** Returns the version before the waiting writes, or the highest {@code long} if there are none. */
    long fromVersionExclusive() {
        return fromVersionExclusive;
    }

    /** Stops tracking the waiting writes. */
    void clear() {
        fromVersionExclusive = NONE;
        deadlineNs = TimedTask.NEVER;
    }

    /** The first record of a generation is part of its join, and does not wait. */
    void onNewGeneration() {
        clear();
        urgentVersion = 1;
    }

    /** Exempts the writes up to a version from waiting, and returns whether any of them is waiting already. */
    boolean exempt(final long version) {
        urgentVersion = Math.max(urgentVersion, version);
        return fromVersionExclusive < version;
    }

    /** Returns when {@link #tryRemind} is due. */
    long deadlineNs() {
        return deadlineNs;
    }

    /** Repeats the latest write to its collector. Returns false if it was repeated already, in which case the caller must broadcast the writes. */
    boolean tryRemind(final long nowNs) {
        if (hasReminded) {
            deadlineNs = TimedTask.NEVER;
            pausedUntilNs = nowNs + PAUSE_NS;
            urgentVersion = Math.max(urgentVersion, toVersion);
            return false;
        }
        hasReminded = true;
        deadlineNs = nowNs + GRACE_NS;
        if (collectorOrNull != null && collectorOrNull.isPresent()) {
            retransmits.send(reminder, 0, -1, collectorOrNull, nowNs);
        }
        return true;
    }

    /** Refuses the entries that must not wait. */
    private static final class UrgencyFilter extends ForwardingChunkSink {
        private long version;

        UrgencyFilter to(final ChunkSink sink) {
            forwardTo(sink);
            return this;
        }

        @Override
        public boolean tryAdd(
                final long entryVersion,
                final int kind,
                final DirectBuffer keyBuffer,
                final int keyOffset,
                final int keyLength,
                final DirectBuffer valueBuffer,
                final int valueOffset,
                final int valueLength) {
            return kind != EntryKind.EVENT
                    && !isLibraryKey(keyBuffer, keyOffset, keyLength)
                    && super.tryAdd(
                            entryVersion, kind, keyBuffer, keyOffset, keyLength, valueBuffer, valueOffset, valueLength);
        }

        @Override
        public void end(final long lastVersion) {
            version = lastVersion;
            super.end(lastVersion);
        }

        private static boolean isLibraryKey(final DirectBuffer buffer, final int offset, final int length) {
            for (int i = 0; i < LIBRARY_PREFIX.length(); i++) {
                if (i == length || buffer.getByte(offset + i) != LIBRARY_PREFIX.charAt(i)) {
                    return false;
                }
            }
            return true;
        }
    }
}

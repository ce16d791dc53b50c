package io.gossip.core.spread;

import io.gossip.core.send.Outbox;
import io.gossip.core.task.TimedTask;
import io.gossip.core.wire.PacketEncoder;
import io.gossip.store.ChunkSink;
import io.gossip.store.CutOutcome;
import io.gossip.store.EntryKind;
import io.gossip.store.ForwardingChunkSink;
import io.gossip.store.Replica;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * Decides which local writes may wait at a {@link WriteCollector}, and tracks them until the collector's broadcast has come back to this
 * node. If that does not happen in time, this node broadcasts them itself. Protocol thread only; allocates nothing.
 */
final class LingeringWrites {
    /** The time beyond the linger in which a write must return. It allows for several hops on the local network, each with a loss. */
    static final long GRACE_NS = 100_000_000;

    /** After a write has not returned, no write lingers for this long, which relieves an overloaded collector. */
    static final long PAUSE_NS = 3_000_000_000L;

    /** The prefix of the library's own keys, which hold zones, leases and services. */
    private static final String LIBRARY_PREFIX = "gossip.";

    private static final long NONE = Long.MAX_VALUE;

    final int lingerMillis;
    private final Outbox outbox;
    private final Replica replica;
    private final UrgencyFilter filter = new UrgencyFilter();

    /** The version before the writes that have not returned, or {@link #NONE}. */
    private long fromVersionExclusive = NONE;

    private long toVersion;
    /** The writes up to this version do not wait. */
    private long urgentVersion;

    private long deadlineNs = TimedTask.NEVER;
    private long pausedUntilNs = Long.MIN_VALUE;

    LingeringWrites(final Duration linger, final Outbox outbox, final Replica replica) {
        this.lingerMillis = (int) linger.toMillis();
        this.outbox = outbox;
        this.replica = replica;
    }

    boolean isEnabled() {
        return lingerMillis > 0;
    }

    boolean isEmpty() {
        return fromVersionExclusive == NONE;
    }

    /** Adds the writes of a local broadcast if they may wait, and if all waiting writes together fill at most half of a packet. */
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
        fromVersionExclusive = from;
        toVersion = filter.version;
        deadlineNs = Math.min(deadlineNs, returnDeadlineNs(nowNs));
        return true;
    }

    private long returnDeadlineNs(final long nowNs) {
        return nowNs + TimeUnit.MILLISECONDS.toNanos(lingerMillis) + GRACE_NS;
    }

    /** Notes that another member's broadcast has held the local writes up to a version. */
    void onReturned(final long version, final long nowNs) {
        if (version >= toVersion) {
            clear();
        } else if (version > fromVersionExclusive) {
            fromVersionExclusive = version;
            deadlineNs = returnDeadlineNs(nowNs);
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

    /** Returns when the waiting writes are overdue. */
    long deadlineNs() {
        return deadlineNs;
    }

    /** Notes that the writes are overdue. The caller must broadcast them. */
    void onOverdue(final long nowNs) {
        deadlineNs = TimedTask.NEVER;
        pausedUntilNs = nowNs + PAUSE_NS;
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

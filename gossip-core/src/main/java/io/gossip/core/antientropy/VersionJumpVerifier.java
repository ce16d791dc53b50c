package io.gossip.core.antientropy;

import io.gossip.NodeCounter;
import io.gossip.core.flow.TrafficClass;
import io.gossip.core.membership.Member;
import io.gossip.core.probe.Pinger;
import io.gossip.core.spread.CrowdMap;
import io.gossip.core.task.TimedTask;
import io.gossip.store.ChunkBuffer;
import io.gossip.store.ChunkSource;
import io.gossip.store.KeyedHash;
import io.gossip.store.MergeOutcome;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Clears up what runs further ahead of its owner than is believed of others (rule J of docs/merge.md): an owner of whom little
 * is known here, since this node is new or was cut off, may have written for days. Its chunks are kept, the owner is pinged, and
 * with the ack, which says how far it has come, they are merged.
 *
 * <p>Invariants: nothing is merged that the owner has not borne out, unless it is gone and cannot be asked. Whoever tells lies of
 * an owner brings about one question here, and no other for {@value #QUIET_TICKS} ticks. What is kept is bounded in bytes, and
 * what is asked by the byte budget. Protocol thread only.
 */
public final class VersionJumpVerifier implements TimedTask {
    /** After an owner has not borne out what was said of it. It has told how far it is, so what is true needs no question. */
    private static final int QUIET_TICKS = 50;
    /** Owners that are asked at a time; others wait for their turn. */
    private static final int MAX_ASKED = 256;
    /** Of all chunks that are kept: a newcomer is sent the records of a thousand owners at once. */
    private static final int MAX_KEPT_BYTES = 1 << 20;
    /** What a chunk, or an entry of it, takes beside keys and values, about. */
    private static final int OVERHEAD = 128;

    private final AntiEntropyParts parts;
    private final Pinger pinger;
    private final Pulls pulls;
    private final long tickNs;
    private final CrowdMap<Doubt> open = new CrowdMap<>();
    private final Deque<Doubt> waiting = new ArrayDeque<>();
    private int asked;
    private long keptBytes;
    private long nextNs = NEVER;

    /**
     * @param parts the rest of the node this works with
     * @param pinger asks
     * @param pulls where owners go of whom not all could be kept
     * @param tickNs unit of all pauses
     */
    public VersionJumpVerifier(
            final AntiEntropyParts parts, final Pinger pinger, final Pulls pulls, final long tickNs) {
        this.parts = parts;
        this.pinger = pinger;
        this.pulls = pulls;
        this.tickNs = tickNs;
    }

    /**
     * A member sent a chunk that was refused.
     *
     * @param chunk as it was merged
     * @param nowNs the present
     * @return whether its owner decides; if not, it stays refused
     */
    public boolean tryClear(final ChunkSource chunk, final long nowNs) {
        final Member owner = parts.replica().isDoubted(chunk) ? parts.table().find(chunk.ownerHash()) : null;
        if (owner == null) {
            return false;
        }
        if (!owner.isPresent()) {
            return tryBelieve(owner, chunk);
        }
        Doubt doubt = open.get(owner.hash());
        if (doubt == null) {
            doubt = new Doubt(owner.hash(), nowNs);
            open.put(owner.hash(), doubt);
            waiting.addLast(doubt);
        }
        if (doubt.isDenied) {
            return false;
        }
        doubt.keep(chunk);
        ask(nowNs);
        nextNs = Math.min(nextNs, nowNs + tickNs);
        return true;
    }

    /**
     * The word of those who knew it has to do. Not for another life than the one that it was a member in: counters that run
     * ahead would be lost to the owner, should it come back, while a version that it never reached ends with its next life.
     */
    private boolean tryBelieve(final Member owner, final ChunkSource chunk) {
        final boolean isLastLife = owner.incarnation().generation().counter() == chunk.counter()
                && owner.incarnation().generation().nonce() == chunk.nonce();
        if (isLastLife) {
            parts.replica().heard(owner.id(), chunk.counter(), chunk.nonce(), chunk.targetVersion());
            parts.replica().merge(chunk);
        }
        return isLastLife;
    }

    private void ask(final long nowNs) {
        while (asked < MAX_ASKED && !waiting.isEmpty() && parts.outbox().flow().allows(TrafficClass.REPAIR)) {
            final Doubt next = waiting.removeFirst();
            final Member owner = parts.table().find(next.ownerHash);
            if (owner == null) {
                next.end();
                continue;
            }
            asked++;
            // Whoever listens there: one who is asked by name, and does not know this node yet, wants to be introduced
            // first.
            pinger.ping(KeyedHash.NOBODY, owner.address(), next, nowNs);
        }
    }

    @Override
    public long deadlineNs() {
        return nextNs;
    }

    @Override
    public void run(final long nowNs) {
        open.values().removeIf(doubt -> doubt.isDenied && nowNs - doubt.sinceNs >= QUIET_TICKS * tickNs);
        ask(nowNs);
        nextNs = open.isEmpty() ? NEVER : nowNs + tickNs;
    }

    /** What is said of one owner, and its answer. */
    private final class Doubt implements Pinger.Listener {
        /** It may be forgotten before it answers. */
        private final long ownerHash;

        private final long sinceNs;
        private final Deque<ChunkBuffer> chunks = new ArrayDeque<>();
        private boolean isAllKept = true;
        private boolean isDenied;

        Doubt(final long ownerHash, final long sinceNs) {
            this.ownerHash = ownerHash;
            this.sinceNs = sinceNs;
        }

        void keep(final ChunkSource chunk) {
            final long left = MAX_KEPT_BYTES - keptBytes;
            final ChunkBuffer copy = ChunkBuffer.limited((int) (left / OVERHEAD), left);
            if (left >= OVERHEAD && copy.tryCopy(chunk)) {
                chunks.addLast(copy);
                keptBytes += length(copy);
            } else {
                isAllKept = false;
            }
        }

        private static long length(final ChunkBuffer chunk) {
            return chunk.byteCount() + (1L + chunk.entryCount()) * OVERHEAD;
        }

        /** Its word has been taken already, as that of every ack. */
        @Override
        public void onAnswer(final long roundTripNs) {
            asked--;
            boolean isMissing = !isAllKept;
            for (final ChunkBuffer chunk : chunks) {
                final MergeOutcome outcome = parts.replica().merge(chunk);
                isDenied |= outcome == MergeOutcome.REFUSED;
                isMissing |= outcome == MergeOutcome.PULL;
            }
            if (isMissing && parts.table().find(ownerHash) != null) {
                pulls.onNews(ownerHash, sinceNs);
            }
            end();
        }

        @Override
        public void onFailure(final String fact) {
            asked--;
            end();
        }

        @Override
        public void onAbandoned(final String fact) {
            onFailure(fact);
        }

        private void end() {
            for (final ChunkBuffer chunk : chunks) {
                keptBytes -= length(chunk);
            }
            chunks.clear();
            if (isDenied) {
                parts.outbox().counters().incrementRelease(NodeCounter.CHUNKS_REFUSED);
            } else {
                open.remove(ownerHash);
            }
        }
    }
}

package io.gossip.core.antientropy;

import io.gossip.store.ChunkSource;

/**
 * Decides whether the staged chunks of one download approach their target, which moves while the owner writes. The store keeps such a stage,
 * and drops any other that stops growing. Protocol thread only.
 */
final class StageProgress {
    /**
     * A stage is kept this long after its last chunk. On a narrow link the next one may be much longer, and shares the link with the
     * duplicates of other members. This is twice the default time that a transport allows for one message.
     */
    private static final long KEEP_NS = 60_000_000_000L;

    /** A source takes its transfer snapshot when it sees the target move, which is with its second chunk at the earliest. */
    private static final int TOLERATED_SETBACKS = 2;

    /** The store drops a stage that has not grown for this long, unless it converges. */
    private static final int STAGE_TICKS = 8;

    private static final long NO_CHUNK = Long.MAX_VALUE;

    private long fewestMissingVersions = NO_CHUNK;
    private long targetVersion;

    /** The target of the first chunk. Up to there the transfer makes progress, however fast the owner writes. */
    private long firstTargetVersion;

    /** The chunks whose target moved further than they advanced the stage. */
    private int setbacks;

    /** When the last chunk was staged. Unlike the download's measurement of speed, this is not reset by a stall. */
    private long lastChunkNs;

    private long convergingUntilNs = Long.MIN_VALUE;

    /** Prepares a reused instance for another download. */
    void reset() {
        onPublish();
        targetVersion = 0;
    }

    /** Ends the stage. The next chunk begins another. */
    void onPublish() {
        fewestMissingVersions = NO_CHUNK;
        convergingUntilNs = Long.MIN_VALUE;
    }

    /** Notes a staged chunk. */
    void onChunk(final ChunkSource chunk, final long tickNs, final long nowNs) {
        convergingUntilNs = trackTarget(chunk, nowNs - lastChunkNs, tickNs) ? nowNs + KEEP_NS : Long.MIN_VALUE;
        lastChunkNs = nowNs;
    }

    /** Notes the target of a chunk, and returns whether the download approaches its end. */
    private boolean trackTarget(final ChunkSource chunk, final long intervalNs, final long tickNs) {
        if (!hasChunk()) {
            firstTargetVersion = chunk.targetVersion();
            setbacks = 0;
        }
        final long missingVersions = chunk.targetVersion() - chunk.toVersion();
        final boolean isCloser = chunk.toVersion() <= firstTargetVersion || missingVersions < fewestMissingVersions;
        final boolean hasMoved = chunk.targetVersion() != targetVersion;
        targetVersion = chunk.targetVersion();
        fewestMissingVersions = Math.min(fewestMissingVersions, missingVersions);
        if (isCloser) {
            return true;
        }
        if (hasMoved) {
            return ++setbacks <= TOLERATED_SETBACKS && intervalNs >= STAGE_TICKS * tickNs;
        }
        // Without a snapshot, the target only rests between two writes. A fast link can carry the whole record instead.
        return setbacks <= TOLERATED_SETBACKS || intervalNs >= tickNs;
    }

    /** Returns whether a chunk has been staged since the last publish. */
    boolean hasChunk() {
        return fewestMissingVersions != NO_CHUNK;
    }

    /** Returns the target of the last staged chunk, or 0. */
    long targetVersion() {
        return targetVersion;
    }

    /** Returns the time until which the stage counts as converging without a further chunk. */
    long convergingUntilNs() {
        return convergingUntilNs;
    }
}

package io.gossip.store;

import java.util.List;
import java.util.Optional;

/** One version of a record, and the sender's rules of docs/merge.md. A sender has room for a given number of entries, at least one. */
record ModelRecord(ModelGeneration generation, long version, List<ModelEntry> entries) {
    static final ModelRecord NONE = empty(ModelGeneration.NONE);

    static ModelRecord empty(final ModelGeneration generation) {
        return new ModelRecord(generation, 0, List.of());
    }

    /** Returns the version that results from the writes above this one. A purge drops the tombstones up to its floor. */
    ModelRecord advanceTo(final long nextVersion, final List<ModelEntry> writes) {
        final List<ModelEntry> next = ModelEntry.apply(entries, ModelEntry.after(version, writes));
        final long floor = purgeFloor(next);
        next.removeIf(entry -> entry.kind() == EntryKind.TOMBSTONE && entry.version() <= floor);
        return new ModelRecord(generation, nextVersion, next);
    }

    long purgeFloor() {
        return purgeFloor(entries);
    }

    private static long purgeFloor(final List<ModelEntry> entries) {
        for (final ModelEntry entry : entries) {
            if (entry.kind() == EntryKind.PURGE) {
                return entry.purgeFloor();
            }
        }
        return 0;
    }

    /** Returns the version that this record has reached in a generation. */
    long versionIn(final ModelGeneration other) {
        return generation.equals(other) ? version : 0;
    }

    /** Returns whether this record is of a later generation, or has reached the version in the same one. */
    boolean hasReached(final ModelGeneration other, final long otherVersion) {
        return other.isBefore(generation) || (generation.equals(other) && version >= otherVersion);
    }

    /** Returns the answer to a digest: a reset if the asker may lack a purged tombstone, and otherwise the entries that it lacks. */
    Optional<ModelChunk> answer(final OwnerDigest asker, final int room) {
        final ModelGeneration asked = new ModelGeneration(asker.counter(), asker.nonce());
        final boolean isSameGeneration = generation.equals(asked);
        if (equals(NONE) || generation.isBefore(asked) || (isSameGeneration && asker.frontier() >= version)) {
            return Optional.empty();
        }
        final ModelChunk chunk = purgeFloor() > (isSameGeneration ? asker.floor() : 0)
                ? chunk(0, ChunkFlags.RESET, room)
                : chunk(isSameGeneration ? Math.max(0, asker.frontier()) : 0, 0, room);
        return Optional.of(chunk).filter(any -> chunk.reachesTarget() || !asker.isComplete());
    }

    /** Returns the rumor of the writes above a version, if they all fit. A generation without writes is announced too. */
    Optional<ModelChunk> rumor(final long from, final int room) {
        final boolean isNew = !equals(NONE) && (from == 0 || (from > 0 && from < version));
        return isNew
                ? Optional.of(chunk(from, ChunkFlags.RUMOR, room)).filter(ModelChunk::reachesTarget)
                : Optional.empty();
    }

    private ModelChunk chunk(final long from, final int flags, final int room) {
        final List<ModelEntry> missing = ModelEntry.after(from, entries);
        final List<ModelEntry> sent = missing.subList(0, Math.min(room, missing.size()));
        final long to = missing.size() <= room ? version : sent.get(room - 1).version();
        return new ModelChunk(generation, from, to, version, purgeFloor(), flags, sent, false);
    }
}

package io.gossip.testkit.model;

import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.store.ChunkBuffer;
import io.gossip.store.ChunkFlags;
import io.gossip.store.EntryKind;
import io.gossip.store.KeyedHash;
import java.nio.charset.StandardCharsets;

/**
 * Ways to spoil a chunk so that no replica may take anything from it (rules V and J, limits). Each makes of a chunk that a
 * replica would take one that it must refuse in full.
 */
public enum Forgery {
    /** It ends before it begins. */
    BACKWARD((chunk, owner, limits) ->
            ended(begun(chunk, owner, chunk.target() + 1, chunk.target() + 1), chunk.target())),
    /** It goes beyond what it was cut from. */
    ABOVE_TARGET(
            (chunk, owner, limits) -> ended(copied(chunk, owner, chunk.from(), chunk.target()), chunk.target() + 1)),
    /** Nothing is in it, and yet it is not all. */
    STALLED((chunk, owner, limits) -> ended(begun(chunk, owner, chunk.from(), chunk.target() + 1), chunk.from())),
    /** It starts below zero. */
    NEGATIVE_FROM((chunk, owner, limits) -> ended(copied(chunk, owner, -1, chunk.target()), chunk.to())),
    /** A purge floor that its own version does not have yet. */
    FLOOR_ABOVE_TARGET((chunk, owner, limits) -> ended(
            ChunkBuffer.unlimited()
                    .begin(
                            owner,
                            chunk.generation().counter(),
                            chunk.generation().nonce(),
                            0,
                            chunk.target(),
                            chunk.target() + 1,
                            ChunkFlags.RESET),
            chunk.target())),
    /** The life before every life. */
    NO_LIFE((chunk, owner, limits) -> ofLife(chunk, owner, 0, 0)),
    /** A counter below zero. */
    NEGATIVE_COUNTER((chunk, owner, limits) -> ofLife(chunk, owner, -1, 1)),
    /** A life that could hardly be outbid (J). */
    COUNTER_JUMP((chunk, owner, limits) -> ofLife(chunk, owner, Long.MAX_VALUE, 1)),
    /** A version that the owner cannot have reached (J). */
    VERSION_JUMP((chunk, owner, limits) -> ended(copied(chunk, owner, chunk.from(), Long.MAX_VALUE), Long.MAX_VALUE)),
    /** An entry behind the chunk's end. */
    ENTRY_ABOVE_RANGE((chunk, owner, limits) -> ended(
            copied(chunk, owner, chunk.from(), chunk.target()).set(chunk.to() + 1, "forged", value()), chunk.to())),
    /** An entry at the version before the chunk's first. */
    ENTRY_BELOW_RANGE((chunk, owner, limits) -> ended(
            begun(chunk, owner, chunk.from(), chunk.target() + 1).set(chunk.from(), "forged", value()),
            chunk.target() + 1)),
    /** Two entries of one version. */
    VERSION_TWICE((chunk, owner, limits) -> ended(
            copied(chunk, owner, chunk.from(), chunk.target() + 1)
                    .set(chunk.target() + 1, "forged", value())
                    .set(chunk.target() + 1, "twin", value()),
            chunk.target() + 1)),
    /** A falling version. */
    UNSORTED((chunk, owner, limits) -> ended(
            begun(chunk, owner, chunk.from(), chunk.target() + 2)
                    .set(chunk.target() + 2, "forged", value())
                    .set(chunk.target() + 1, "older", value()),
            chunk.target() + 2)),
    /** A value over the limit. */
    LONG_VALUE((chunk, owner, limits) ->
            with(chunk, owner, EntryKind.SET, key("forged"), new byte[limits.maxValueLength() + 1])),
    /** A key over the limit. */
    LONG_KEY((chunk, owner, limits) ->
            with(chunk, owner, EntryKind.SET, key("k".repeat(StoreKey.MAX_LENGTH + 1)), value())),
    /** A value without a key. */
    EMPTY_KEY((chunk, owner, limits) -> with(chunk, owner, EntryKind.SET, new byte[0], value())),
    /** A key that is no UTF-8. */
    MALFORMED_KEY((chunk, owner, limits) -> with(chunk, owner, EntryKind.SET, new byte[] {(byte) 0xC3, 0x28}, value())),
    /** A key with a control character. */
    CONTROL_CHARACTER((chunk, owner, limits) -> with(chunk, owner, EntryKind.SET, key("for\nged"), value())),
    /** A tombstone with a value. */
    TOMBSTONE_WITH_VALUE((chunk, owner, limits) -> with(chunk, owner, EntryKind.TOMBSTONE, key("forged"), value())),
    /** A purge that does not say up to where. */
    SHORT_PURGE((chunk, owner, limits) -> with(chunk, owner, EntryKind.PURGE, new byte[0], new byte[Long.BYTES - 1])),
    /** Of an owner whom the replica does not hold. */
    STRANGER((chunk, owner, limits) -> ended(
            ChunkBuffer.unlimited()
                    .begin(
                            ~owner,
                            chunk.generation().counter(),
                            chunk.generation().nonce(),
                            0,
                            1,
                            0,
                            0)
                    .set(1, "forged", value()),
            1));

    private final Spoiler spoiler;

    /** Writes the spoiled one. */
    @FunctionalInterface
    private interface Spoiler {
        ChunkBuffer spoil(Chunk chunk, long owner, StoreLimits limits);
    }

    Forgery(final Spoiler spoiler) {
        this.spoiler = spoiler;
    }

    /**
     * {@return the spoiled one}
     *
     * @param chunk one that is sound
     * @param hash that of the replica that shall refuse it
     * @param limits those of the same
     */
    public ChunkBuffer of(final Chunk chunk, final KeyedHash hash, final StoreLimits limits) {
        return spoiler.spoil(chunk, hash.of(chunk.owner()), limits);
    }

    private static ChunkBuffer begun(final Chunk chunk, final long owner, final long from, final long target) {
        return ChunkBuffer.unlimited()
                .begin(
                        owner,
                        chunk.generation().counter(),
                        chunk.generation().nonce(),
                        from,
                        target,
                        chunk.purgeFloor(),
                        chunk.flags());
    }

    private static ChunkBuffer copied(final Chunk chunk, final long owner, final long from, final long target) {
        return filled(begun(chunk, owner, from, target), chunk);
    }

    private static ChunkBuffer filled(final ChunkBuffer buffer, final Chunk chunk) {
        chunk.entries().forEach(write -> buffer.entry(write.version(), write.kind(), write.keyBytes(), write.value()));
        return buffer;
    }

    private static ChunkBuffer ended(final ChunkBuffer buffer, final long to) {
        buffer.end(to);
        return buffer;
    }

    private static ChunkBuffer ofLife(final Chunk chunk, final long owner, final long counter, final long nonce) {
        final ChunkBuffer buffer = ChunkBuffer.unlimited()
                .begin(owner, counter, nonce, chunk.from(), chunk.target(), chunk.purgeFloor(), chunk.flags());
        return ended(filled(buffer, chunk), chunk.to());
    }

    /** One write more, and complete: what stands in the way is that entry alone. */
    private static ChunkBuffer with(
            final Chunk chunk, final long owner, final int kind, final byte[] key, final byte[] value) {
        final long version = chunk.target() + 1;
        return ended(copied(chunk, owner, chunk.from(), version).entry(version, kind, key, value), version);
    }

    private static byte[] key(final String key) {
        return key.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] value() {
        return new byte[] {1};
    }
}

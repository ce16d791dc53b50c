package io.gossip.core.wire;

import io.gossip.core.wire.sbe.AckDecoder;
import io.gossip.core.wire.sbe.ChunkDecoder;
import io.gossip.core.wire.sbe.DeclarationDecoder;
import io.gossip.core.wire.sbe.DigestDecoder;
import io.gossip.core.wire.sbe.JoinDecoder;
import io.gossip.core.wire.sbe.JoinReplyDecoder;
import io.gossip.core.wire.sbe.LetterDecoder;
import io.gossip.core.wire.sbe.MemberDecoder;
import io.gossip.core.wire.sbe.MessageHeaderDecoder;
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

/**
 * The block of each message and of the elements of each group, with its length in each schema version so far. Fields are
 * appended to blocks, so an older sender's are shorter than this schema has them, and a newer one's may be longer.
 *
 * <p>The numbers are what the schema versions from 0 on had, the last one for all later ones before the present. They never
 * change: whoever raises the version adds the one that was the present until then, where it differs.
 */
enum Block {
    PING(PingDecoder.BLOCK_LENGTH, 49),
    ACK(AckDecoder.BLOCK_LENGTH, 41),
    PING_REQUEST(PingRequestDecoder.BLOCK_LENGTH, 16),
    NACK(NackDecoder.BLOCK_LENGTH, 4),
    MEMBER(MemberDecoder.BLOCK_LENGTH, 32, 32, 32, 32, 36),
    JOIN(JoinDecoder.BLOCK_LENGTH, 34),
    JOIN_REPLY(JoinReplyDecoder.BLOCK_LENGTH, 33, 35),
    SYNC(SyncDecoder.BLOCK_LENGTH, 9),
    DIGEST(DigestDecoder.BLOCK_LENGTH, 25),
    DIGEST_ROW(DigestDecoder.RowsDecoder.sbeBlockLength(), 12),
    DIGEST_ENTRY(DigestDecoder.EntriesDecoder.sbeBlockLength(), 41),
    CHUNK(ChunkDecoder.BLOCK_LENGTH, 57),
    CHUNK_ENTRY(ChunkDecoder.EntriesDecoder.sbeBlockLength(), 9),
    RUMOR_IDS(RumorIdsDecoder.BLOCK_LENGTH, 0),
    RUMOR_ID(RumorIdsDecoder.IdsDecoder.sbeBlockLength(), 16),
    SKETCH(SketchDecoder.BLOCK_LENGTH, 16),
    SKETCH_CELL(SketchDecoder.CellsDecoder.sbeBlockLength(), 22),
    PART(PartDecoder.BLOCK_LENGTH, 8),
    SHARE(ShareDecoder.BLOCK_LENGTH, 20),
    TAKEN(TakenDecoder.BLOCK_LENGTH, 0),
    TAKEN_TOKEN(TakenDecoder.TokensDecoder.sbeBlockLength(), 4),
    LETTER(LetterDecoder.BLOCK_LENGTH, 38, 38, 38, 38, 38, 46),
    ZONE_SHARE(ZoneShareDecoder.BLOCK_LENGTH, 20),
    DECLARATION(DeclarationDecoder.BLOCK_LENGTH, 49);

    /** Those of messages, by their template ids, which begin with 1. */
    private static final Block[] OF_MESSAGES = {
        PING,
        ACK,
        PING_REQUEST,
        NACK,
        MEMBER,
        JOIN,
        JOIN_REPLY,
        SYNC,
        DIGEST,
        CHUNK,
        RUMOR_IDS,
        SKETCH,
        SHARE,
        TAKEN,
        LETTER,
        PART,
        ZONE_SHARE,
        DECLARATION
    };

    /** From schema version 0 on. Nobody changes it. */
    @SuppressWarnings("ImmutableEnumChecker")
    final int[] earlier;

    private final int present;

    Block(final int present, final int... earlier) {
        this.present = present;
        this.earlier = earlier;
    }

    /** @return the root block of the message of that template, or null when there is none here: a newer sender, or rubbish */
    static Block ofMessageOrNull(final int templateId) {
        return templateId >= 1 && templateId <= OF_MESSAGES.length ? OF_MESSAGES[templateId - 1] : null;
    }

    /**
     * Bytes that a sender's block has at least: codecs read all fields of its version without a look at the length.
     *
     * @param schemaVersion what the sender says to speak, from 0
     * @return its length in that version, as far as it is known here
     */
    int leastLength(final int schemaVersion) {
        return schemaVersion >= MessageHeaderDecoder.SCHEMA_VERSION
                ? present
                : earlier[Math.min(schemaVersion, earlier.length - 1)];
    }
}

package io.gossip.core.wire;

import io.gossip.Topic;
import io.gossip.core.wire.sbe.AckDecoder;
import io.gossip.core.wire.sbe.ChunkDecoder;
import io.gossip.core.wire.sbe.DeclarationDecoder;
import io.gossip.core.wire.sbe.DigestDecoder;
import io.gossip.core.wire.sbe.JoinDecoder;
import io.gossip.core.wire.sbe.JoinReplyDecoder;
import io.gossip.core.wire.sbe.LetterDecoder;
import io.gossip.core.wire.sbe.MemberDecoder;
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
import io.gossip.spi.NioBuffer;

/**
 * Checks one message as a whole and then hands it over. The list of templates is here. Most messages are handed over as they lie in the
 * packet, so that nothing is copied or allocated.
 */
final class MessageDecoder {
    private final PacketOrigin origin;
    private final MembershipMessages membership;
    private final PingDecoder ping = new PingDecoder();
    private final AckDecoder ack = new AckDecoder();
    private final PingRequestDecoder pingRequest = new PingRequestDecoder();
    private final NackDecoder nack = new NackDecoder();
    private final SyncDecoder sync = new SyncDecoder();
    private final DigestDecoder digest = new DigestDecoder();
    private final ReceivedChunk chunk = new ReceivedChunk();
    private final RumorIdsDecoder rumorIds = new RumorIdsDecoder();
    private final SketchDecoder sketch = new SketchDecoder();
    private final ShareDecoder share = new ShareDecoder();
    private final ZoneShareDecoder zoneShare = new ZoneShareDecoder();
    private final TakenDecoder taken = new TakenDecoder();
    private final LetterDecoder letter = new LetterDecoder();
    private final PartDecoder part = new PartDecoder();

    MessageDecoder(final NodeIdCache ids, final PacketOrigin origin) {
        this.origin = origin;
        membership = new MembershipMessages(ids, origin);
    }

    MessageOutcome decode(final MessageFrame frame, final MessageHandler handler) {
        if (!frame.isOfThisSchema()) {
            return MessageOutcome.FOREIGN_SCHEMA;
        }
        final int template = frame.templateId();
        final Block root = Block.ofMessageOrNull(template);
        if (root == null) {
            return MessageOutcome.UNKNOWN_TEMPLATE;
        }
        origin.schemaVersion(frame.version());
        return frame.hasBlock(root) ? dispatch(template, frame, handler) : MessageOutcome.MALFORMED;
    }

    private MessageOutcome dispatch(final int template, final MessageFrame frame, final MessageHandler handler) {
        final NioBuffer buffer = frame.buffer();
        final int body = frame.body();
        final int length = frame.blockLength();
        final int version = frame.version();
        return switch (template) {
            case PingDecoder.TEMPLATE_ID -> onPing(ping.wrap(buffer, body, length, version), handler);
            case AckDecoder.TEMPLATE_ID -> onAck(ack.wrap(buffer, body, length, version), handler);
            case PingRequestDecoder.TEMPLATE_ID -> {
                handler.onPingRequest(origin, pingRequest.wrap(buffer, body, length, version));
                yield MessageOutcome.DISPATCHED;
            }
            case NackDecoder.TEMPLATE_ID -> {
                handler.onNack(origin, nack.wrap(buffer, body, length, version));
                yield MessageOutcome.DISPATCHED;
            }
            case MemberDecoder.TEMPLATE_ID -> membership.onMember(frame, handler);
            case JoinDecoder.TEMPLATE_ID -> membership.onJoin(frame, handler, false);
            case JoinReplyDecoder.TEMPLATE_ID -> membership.onJoinReply(frame, handler, false);
            case DeclarationDecoder.TEMPLATE_ID -> membership.onDeclaration(frame, handler);
            case SyncDecoder.TEMPLATE_ID -> {
                handler.onSync(origin, sync.wrap(buffer, body, length, version));
                yield MessageOutcome.DISPATCHED;
            }
            case DigestDecoder.TEMPLATE_ID -> onDigest(frame, digest.wrap(buffer, body, length, version), handler);
            case ChunkDecoder.TEMPLATE_ID -> onChunk(frame, handler);
            case RumorIdsDecoder.TEMPLATE_ID -> {
                if (!frame.enterGroup(Block.RUMOR_ID)) {
                    yield MessageOutcome.MALFORMED;
                }
                handler.onRumorIds(origin, rumorIds.wrap(buffer, body, length, version));
                yield MessageOutcome.DISPATCHED;
            }
            case SketchDecoder.TEMPLATE_ID -> {
                if (!frame.enterGroup(Block.SKETCH_CELL)) {
                    yield MessageOutcome.MALFORMED;
                }
                handler.onSketch(origin, sketch.wrap(buffer, body, length, version));
                yield MessageOutcome.DISPATCHED;
            }
            case ShareDecoder.TEMPLATE_ID -> {
                handler.onShare(origin, share.wrap(buffer, body, length, version));
                yield MessageOutcome.DISPATCHED;
            }
            case ZoneShareDecoder.TEMPLATE_ID -> {
                handler.onZoneShare(origin, zoneShare.wrap(buffer, body, length, version));
                yield MessageOutcome.DISPATCHED;
            }
            case TakenDecoder.TEMPLATE_ID -> {
                if (!frame.enterGroup(Block.TAKEN_TOKEN)) {
                    yield MessageOutcome.MALFORMED;
                }
                handler.onTaken(origin, taken.wrap(buffer, body, length, version));
                yield MessageOutcome.DISPATCHED;
            }
            case LetterDecoder.TEMPLATE_ID -> onLetter(frame, letter.wrap(buffer, body, length, version), handler);
            case PartDecoder.TEMPLATE_ID -> onPart(frame, part.wrap(buffer, body, length, version), handler);
            default -> MessageOutcome.UNKNOWN_TEMPLATE;
        };
    }

    /** As {@link #decode}, of a packet of another cluster: only joins and their replies are looked at. */
    MessageOutcome decodeForeign(final MessageFrame frame, final MessageHandler handler) {
        if (!frame.isOfThisSchema()) {
            return MessageOutcome.FOREIGN_SCHEMA;
        }
        origin.schemaVersion(frame.version());
        return switch (frame.templateId()) {
            case JoinDecoder.TEMPLATE_ID ->
                frame.hasBlock(Block.JOIN) ? membership.onJoin(frame, handler, true) : MessageOutcome.MALFORMED;
            case JoinReplyDecoder.TEMPLATE_ID ->
                frame.hasBlock(Block.JOIN_REPLY)
                        ? membership.onJoinReply(frame, handler, true)
                        : MessageOutcome.MALFORMED;
            default -> MessageOutcome.UNKNOWN_TEMPLATE;
        };
    }

    private MessageOutcome onPing(final PingDecoder message, final MessageHandler handler) {
        if ((message.generation().counter() | message.ownVersion()) < 0) {
            return MessageOutcome.MALFORMED;
        }
        handler.onPing(origin, message);
        return MessageOutcome.DISPATCHED;
    }

    private MessageOutcome onAck(final AckDecoder message, final MessageHandler handler) {
        if ((message.generation().counter() | message.ownVersion()) < 0) {
            return MessageOutcome.MALFORMED;
        }
        handler.onAck(origin, message);
        return MessageOutcome.DISPATCHED;
    }

    private MessageOutcome onDigest(
            final MessageFrame frame, final DigestDecoder message, final MessageHandler handler) {
        if (!isSound(frame, message)) {
            return MessageOutcome.MALFORMED;
        }
        if (DigestKind.fromCodeOrNull(message.kind()) == null) {
            return MessageOutcome.UNKNOWN_CODE;
        }
        handler.onDigest(origin, message.sbeRewind());
        return MessageOutcome.DISPATCHED;
    }

    private static boolean isSound(final MessageFrame frame, final DigestDecoder digest) {
        final BodyCursor cursor = frame.cursor;
        if (!frame.enterGroup(Block.DIGEST_ROW)) {
            return false;
        }
        cursor.skipBlocks();
        final int entriesIndex = cursor.position();
        if (!frame.enterGroup(Block.DIGEST_ENTRY)) {
            return false;
        }
        digest.limit(entriesIndex);
        for (final DigestDecoder.EntriesDecoder entry : digest.entries()) {
            if ((entry.generation().counter() | entry.frontier() | entry.floor()) < 0) {
                return false;
            }
        }
        return true;
    }

    private MessageOutcome onChunk(final MessageFrame frame, final MessageHandler handler) {
        if (!chunk.read(frame)) {
            return MessageOutcome.MALFORMED;
        }
        handler.onChunk(origin, chunk);
        return chunk.isBroken() ? MessageOutcome.MALFORMED : MessageOutcome.DISPATCHED;
    }

    private MessageOutcome onLetter(
            final MessageFrame frame, final LetterDecoder message, final MessageHandler handler) {
        if (!frame.cursor.skipShortData(Topic.MAX_LENGTH) || !frame.cursor.skipLongData() || message.number() < 0) {
            return MessageOutcome.MALFORMED;
        }
        if (LetterKind.fromCodeOrNull(message.kind()) == null) {
            return MessageOutcome.UNKNOWN_CODE;
        }
        handler.onLetter(origin, message);
        return MessageOutcome.DISPATCHED;
    }

    private MessageOutcome onPart(final MessageFrame frame, final PartDecoder message, final MessageHandler handler) {
        if (!frame.cursor.skipLongData() || message.index() >= message.count()) {
            return MessageOutcome.MALFORMED;
        }
        handler.onPart(origin, message);
        return MessageOutcome.DISPATCHED;
    }
}

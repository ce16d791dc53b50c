package io.gossip.core.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.wire.sbe.AckDecoder;
import io.gossip.core.wire.sbe.ChunkDecoder;
import io.gossip.core.wire.sbe.DeclarationDecoder;
import io.gossip.core.wire.sbe.DigestDecoder;
import io.gossip.core.wire.sbe.GenerationDecoder;
import io.gossip.core.wire.sbe.GroupSizeEncodingDecoder;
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
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class BlockTest {
    /** In the order of {@link Block}. */
    private static final List<Class<?>> CODECS = List.of(
            PingDecoder.class,
            AckDecoder.class,
            PingRequestDecoder.class,
            NackDecoder.class,
            MemberDecoder.class,
            JoinDecoder.class,
            JoinReplyDecoder.class,
            SyncDecoder.class,
            DigestDecoder.class,
            DigestDecoder.RowsDecoder.class,
            DigestDecoder.EntriesDecoder.class,
            ChunkDecoder.class,
            ChunkDecoder.EntriesDecoder.class,
            RumorIdsDecoder.class,
            RumorIdsDecoder.IdsDecoder.class,
            SketchDecoder.class,
            SketchDecoder.CellsDecoder.class,
            PartDecoder.class,
            ShareDecoder.class,
            TakenDecoder.class,
            TakenDecoder.TokensDecoder.class,
            LetterDecoder.class,
            ZoneShareDecoder.class,
            DeclarationDecoder.class);

    /** Nodes of the first release send these for as long as there are any: the numbers here never change. */
    @Test
    void shouldTakeTheBlocksOfTheFirstReleaseForGood() {
        final List<Integer> first = List.of(49, 41, 16, 4, 32, 34, 33, 9, 25, 12, 41, 57, 9, 0, 16, 16, 22);

        assertEquals(
                first,
                Arrays.stream(Block.values())
                        .limit(first.size())
                        .map(block -> block.earlier[0])
                        .toList());
        assertEquals(
                first,
                Arrays.stream(Block.values())
                        .limit(first.size())
                        .map(block -> block.leastLength(0))
                        .toList());
    }

    /** What is of fixed length has no length before it, so nothing can be appended to it. */
    @Test
    void shouldKeepTheHeadersOfTheFirstRelease() {
        assertEquals(24, PacketDescriptor.HEADER_LENGTH);
        assertEquals(4, PacketDescriptor.FRAME_LENGTH_LENGTH);
        assertEquals(8, MessageHeaderDecoder.ENCODED_LENGTH);
        assertEquals(4, GroupSizeEncodingDecoder.ENCODED_LENGTH);
        assertEquals(16, GenerationDecoder.ENCODED_LENGTH);
    }

    @Test
    void shouldAskForAllFieldsOfTheSendersSchemaVersion() throws ReflectiveOperationException {
        final Iterator<Class<?>> codecs = CODECS.iterator();
        for (final Block block : Block.values()) {
            final Class<?> codec = codecs.next();
            for (int version = 0; version <= MessageHeaderDecoder.SCHEMA_VERSION + 1; version++) {
                assertEquals(
                        lengthIn(version, codec), block.leastLength(version), block + " in schema version " + version);
            }
        }
    }

    /** @return where the last field ends that the version has */
    private static int lengthIn(final int version, final Class<?> codec) throws ReflectiveOperationException {
        int length = 0;
        for (final Method method : codec.getMethods()) {
            final String name = method.getName();
            if (name.endsWith("EncodingOffset")) {
                final String field = name.substring(0, name.length() - "EncodingOffset".length());
                final int end = (int) method.invoke(null)
                        + (int) codec.getMethod(field + "EncodingLength").invoke(null);
                final int since = (int) codec.getMethod(field + "SinceVersion").invoke(null);
                length = since <= version ? Math.max(length, end) : length;
            }
        }
        return length;
    }
}

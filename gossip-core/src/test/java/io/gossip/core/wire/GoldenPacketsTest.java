package io.gossip.core.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.wire.sbe.MessageHeaderDecoder;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class GoldenPacketsTest {
    /** The schema version that brought a kind, where it is not the first. */
    private static final Map<String, Integer> SINCE =
            Map.of("letter", 1, "part", 1, "share", 1, "taken", 1, "zone-share", 2, "declaration", 3);

    @TestFactory
    Stream<DynamicTest> shouldEncodeEachKindAsPinned() {
        return Samples.ofEachKind().entrySet().stream()
                .map(kind -> DynamicTest.dynamicTest(kind.getKey(), () -> {
                    final byte[] packet = Samples.packet(kind.getValue());
                    GoldenPackets.writeWhenAsked(kind.getKey(), packet);
                    assertEquals(GoldenPackets.read(kind.getKey()), GoldenPackets.textOf(packet));
                }));
    }

    @TestFactory
    Stream<DynamicTest> shouldDecodeEachPinnedPacketOfEverySchemaVersion() {
        return IntStream.rangeClosed(0, MessageHeaderDecoder.SCHEMA_VERSION)
                .boxed()
                .flatMap(GoldenPacketsTest::decodings);
    }

    private static Stream<DynamicTest> decodings(final int schemaVersion) {
        return Samples.ofEachKind().entrySet().stream()
                .filter(kind -> schemaVersion >= SINCE.getOrDefault(kind.getKey(), 0))
                .map(kind -> DynamicTest.dynamicTest(schemaVersion + " " + kind.getKey(), () -> {
                    final Reception reception =
                            Reception.of(GoldenPackets.parse(GoldenPackets.read(schemaVersion, kind.getKey())));
                    assertEquals(PacketVerdict.ACCEPTED, reception.verdict());
                    assertEquals(List.of(kind.getValue()), reception.messages());
                }));
    }

    @Test
    void shouldPinEveryTemplate() {
        final Map<String, Message> kinds = Samples.ofEachKind();
        final long[] templates = kinds.keySet().stream()
                .mapToLong(name -> GoldenPackets.parse(GoldenPackets.read(name))[30])
                .toArray();

        assertEquals(
                List.of(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L, 11L, 12L, 13L, 14L, 15L, 16L, 17L, 18L),
                Arrays.stream(templates).boxed().toList());
    }
}

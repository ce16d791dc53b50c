package io.gossip.core.wire;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeCounter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What docs/wire.md says is so. */
class WireDocTest {
    private final String doc = read();

    /** All bytes of the pinned packet, in their order. */
    @Test
    void shouldExplainThePingByteForByte() {
        final byte[] packet = GoldenPackets.parse(GoldenPackets.read("ping"));
        int offset = 0;
        for (final MatchResult row : rows("((?:[0-9a-f]{2} )+) *(\\d+) {2}\\S.*")) {
            final byte[] bytes = GoldenPackets.parse(row.group(1));
            assertEquals(offset, Integer.parseInt(row.group(2)), row.group());
            assertArrayEquals(Arrays.copyOfRange(packet, offset, offset + bytes.length), bytes, row.group());
            offset += bytes.length;
        }
        assertEquals(packet.length, offset);
    }

    @Test
    void shouldGiveOffsetsThatAddUp() {
        final Map<String, Integer> sizes = Map.of("u8", 1, "u16", 2, "u32", 4, "u63", 8, "u64", 8, "gen", 16);
        int expected = 0;
        int layouts = 0;
        for (final MatchResult row : rows(" *(\\d+) {2}(u\\d+|gen|group|data\\d+) +\\S.*")) {
            final int offset = Integer.parseInt(row.group(1));
            layouts += offset == 0 ? 1 : 0;
            expected = offset == 0 ? 0 : expected;
            assertEquals(expected, offset, row.group());
            expected += sizes.getOrDefault(row.group(2), 0);
        }
        assertEquals(27, layouts, "header, envelope, frame, eighteen messages, six groups");
    }

    @Test
    void shouldNameEveryCounter() {
        final Stream<NodeCounter> counted = Stream.concat(
                Stream.of(PacketVerdict.values()).map(PacketVerdict::counter),
                Stream.of(MessageOutcome.values()).map(outcome -> outcome.counter));
        for (final NodeCounter counter : counted.toList()) {
            assertTrue(doc.contains("| " + counter.name() + " |"), counter.name());
        }
    }

    private List<MatchResult> rows(final String pattern) {
        return new ArrayList<>(Pattern.compile("^" + pattern + "$", Pattern.MULTILINE)
                .matcher(doc)
                .results()
                .toList());
    }

    static String read() {
        try {
            return Files.readString(Path.of("..", "docs", "wire.md"));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

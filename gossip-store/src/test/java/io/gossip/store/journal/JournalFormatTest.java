package io.gossip.store.journal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeId;
import io.gossip.spi.NioBuffer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both files of a directory as the first release wrote them, byte for byte: read, and written the same today. */
final class JournalFormatTest {
    private static final JournalOwner OWNER = new JournalOwner(NodeId.of("büro"), "released");
    private static final byte[] JOURNAL = HexFormat.of()
            .parseHex(
                    "676f737369704a31010000002d0000003b0017bae5330de40500080062c3bc726f72656c6561736564d4b4a31a120000009f"
                            + "c97667d0375fa001080000002900000000000000040000000059000000b4f8a78b40952081021400000005726f6c6c657072"
                            + "696dc3a47220e4bda0e5a5bd020d000000046c6f61642a00000000000000020600000004676f6e6578020c000000056c6561"
                            + "7365612079656172050d0000000000a32dd30970006c65617365140000008542bfb5472255480304000000676f6e65020600"
                            + "000005656d707479");
    private static final byte[] COUNTER = HexFormat.of()
            .parseHex(
                    "676f737369704a31010000002d00000085d5b2d64997deeb0500080062c3bc726f72656c6561736564f76156960d00000094"
                            + "56ec0496c72c8301080000002900000000000000");
    private static final long COUNTER_OF_LIFE = 41;
    private static final long LEFT_NS = 31_536_000_000_000_000L;

    @TempDir
    private Path directory;

    @Test
    void shouldOpenWhatTheFirstReleaseWrote() throws IOException {
        Files.write(directory.resolve(JournalDescriptor.STATE_FILE), JOURNAL);
        Files.write(directory.resolve(JournalDescriptor.COUNTER_FILE), COUNTER);
        try (Journal journal = Journal.open(directory, OWNER, new SplittableRandom(1))) {
            assertEquals(COUNTER_OF_LIFE, journal.counter());
            assertEquals(
                    Map.of("rolle", "primär 你好", "load", "*\0\0\0\0\0\0\0", "lease", "a year", "empty", ""),
                    DurableNode.values(journal.recovered()));
            assertEquals(Map.of("lease", LEFT_NS), journal.recovered().timesLeft());
        }
    }

    @Test
    void shouldWriteTheSameBytesAsTheFirstRelease() throws IOException {
        final EntryEncoder first = new EntryEncoder().counter(COUNTER_OF_LIFE);
        assertArrayEquals(COUNTER, written(COUNTER, first));
        final byte[] load = {42, 0, 0, 0, 0, 0, 0, 0};
        assertArrayEquals(
                JOURNAL,
                written(
                        JOURNAL,
                        new EntryEncoder().counter(COUNTER_OF_LIFE).peers(Map.of()),
                        new EntryEncoder()
                                .value(utf8("rolle"), utf8("primär 你好"))
                                .value(utf8("load"), load)
                                .value(utf8("gone"), utf8("x"))
                                .value(utf8("lease"), utf8("a year"))
                                .timeLeft("lease", LEFT_NS),
                        new EntryEncoder()
                                .removed(NioBuffer.wrapping(utf8("gone")), 0, 4)
                                .value(utf8("empty"), new byte[0])));
    }

    private static byte[] utf8(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** @return a file of these records with the salt of that one */
    private byte[] written(final byte[] like, final EntryEncoder... records) throws IOException {
        final long salt =
                ByteBuffer.wrap(like).order(ByteOrder.LITTLE_ENDIAN).getLong(JournalDescriptor.HEADER_SALT_OFFSET);
        final Path path = directory.resolve("written");
        try (JournalFile file = JournalFile.create(Disk.REAL, path, OWNER, salt)) {
            for (final EntryEncoder record : records) {
                file.append(record);
            }
            file.moveToName();
        }
        try (Stream<Path> files = Files.list(directory)) {
            assertEquals(List.of(path), files.toList());
        }
        return Files.readAllBytes(path);
    }
}

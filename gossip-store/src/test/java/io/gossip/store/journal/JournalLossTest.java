package io.gossip.store.journal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.JournalException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that are damaged, deleted or replaced, before a start or under a running node. */
final class JournalLossTest {
    private final SplittableRandom salts = new SplittableRandom(1);

    @TempDir
    private Path root;

    private Path directory;
    private Path file;
    private Path copy;

    @BeforeEach
    void createDirectory() throws IOException {
        directory = Files.createDirectory(root.resolve("node"));
        file = directory.resolve(JournalDescriptor.STATE_FILE);
        copy = directory.resolve(JournalDescriptor.DAMAGED_FILE);
    }

    private DurableNode startWith(final String value) {
        return startWith(value, Disk.REAL);
    }

    private DurableNode startWith(final String value, final Disk disk) {
        final DurableNode node = DurableNode.start(Journal.open(directory, DurableNode.OWNER, salts, disk));
        node.put("a", value);
        node.confirm();
        return node;
    }

    private void assertStart(final Map<String, String> values, final String... warningParts) {
        try (DurableNode node = DurableNode.start(directory)) {
            assertEquals(values, node.values());
            final List<String> warnings = node.warnings();
            assertEquals(Math.min(1, warningParts.length), warnings.size(), warnings::toString);
            for (final String part : warningParts) {
                assertTrue(warnings.get(0).contains(part), warnings::toString);
            }
        }
    }

    /** Writes one record for each value, without REWRITE entries as the releases did, and damages the last. */
    private byte[] writeDamagedOldFile(final String... values) throws IOException {
        DurableNode.start(directory).close();
        try (JournalFile old = JournalFile.create(Disk.REAL, file, DurableNode.OWNER, 3)) {
            for (final String value : values) {
                old.append(new EntryEncoder()
                        .counter(100L * values.length)
                        .value(new byte[] {'a'}, value.getBytes(StandardCharsets.UTF_8)));
            }
            old.moveToName();
        }
        final byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 1] ^= 1;
        Files.write(file, bytes);
        return bytes;
    }

    @Test
    void shouldRefuseAnOldFileWhenItsOnlyRecordIsDamaged() throws IOException {
        final byte[] bytes = writeDamagedOldFile("1");
        assertThrows(JournalException.class, () -> DurableNode.start(directory));
        assertArrayEquals(bytes, Files.readAllBytes(file));
    }

    @Test
    void shouldKeepOneCopyWhenAnOldFileMayBeTornOrDamaged() throws IOException {
        final byte[] first = writeDamagedOldFile("1", "2");
        assertStart(Map.of("a", "1"), "discardedBytes=33", "copy=" + copy);
        assertStart(Map.of("a", "1"));
        assertArrayEquals(first, Files.readAllBytes(copy));

        final byte[] second = writeDamagedOldFile("3", "4", "5");
        DurableNode.start(directory, new ScriptedDisk().withoutLinks()).close();
        assertArrayEquals(second, Files.readAllBytes(copy));
    }

    @Test
    void shouldStartWhenTheCopyFails() throws IOException {
        writeDamagedOldFile("1", "2");
        Files.createDirectories(copy.resolve("in the way"));
        assertStart(Map.of("a", "1"), "copyFailure=");
    }

    @Test
    void shouldRefuseARewriteWhenItIsCutBetweenItsRecords() throws IOException {
        try (DurableNode node = DurableNode.start(directory)) {
            for (int i = 0; i < 20; i++) {
                node.put("k" + i, "x".repeat(60_000));
            }
            node.write();
        }
        DurableNode.start(directory).close();
        final byte[] bytes = Files.readAllBytes(file);
        final ByteBuffer numbers = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        final int first = numbers.getInt(JournalDescriptor.HEADER_LENGTH_OFFSET);
        Files.write(file, Arrays.copyOf(bytes, first + JournalDescriptor.RECORD_HEADER_LENGTH + numbers.getInt(first)));
        assertThrows(JournalException.class, () -> DurableNode.start(directory));
    }

    @Test
    void shouldWarnWhenTheJournalIsOfAnEarlierGeneration() throws IOException {
        startWith("1").close();
        final byte[] backup = Files.readAllBytes(file);
        startWith("2").close();
        Files.write(file, backup);
        assertStart(Map.of("a", "1"), "journalCounter=1 counter=2");
    }

    @Test
    void shouldWarnWhenOnlyTheSpareIsLeft() throws IOException {
        assertStart(Map.of());
        startWith("1").close();
        Files.delete(file);
        Files.delete(directory.resolve(JournalDescriptor.COUNTER_FILE));
        assertStart(Map.of(), "the journal is missing");
    }

    enum Cleanup {
        DELETE,
        TRUNCATE,
        REPLACE_BY_A_COPY,
        OVERWRITE_WITH_AN_OLDER_FILE_OF_THE_SAME_LENGTH
    }

    @ParameterizedTest
    @EnumSource
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "an open file cannot be replaced")
    void shouldWriteTheJournalAgainWhenACleanupHitsIt(final Cleanup cleanup) throws IOException {
        startWith("0").close();
        startWith("1").close();
        final byte[] older = Files.readAllBytes(file);
        try (DurableNode node = startWith("2")) {
            assertEquals(older.length, Files.size(file));
            switch (cleanup) {
                case DELETE -> Files.delete(file);
                case TRUNCATE -> Files.write(file, Arrays.copyOf(Files.readAllBytes(file), older.length - 1));
                case REPLACE_BY_A_COPY -> Disk.REAL.replace(Files.copy(file, copy), file);
                case OVERWRITE_WITH_AN_OLDER_FILE_OF_THE_SAME_LENGTH -> Files.write(file, older);
            }
            node.put("b", "3");
            node.confirm();
            assertEquals(1, node.warnings().size());
        }
        assertStart(Map.of("a", "2", "b", "3"));
    }

    @ParameterizedTest
    @ValueSource(strings = {JournalDescriptor.COUNTER_FILE, JournalDescriptor.SPARE_FILE})
    void shouldWriteACounterFileAgainWhenItIsDeleted(final String name) throws IOException {
        try (DurableNode node = startWith("1")) {
            Files.delete(directory.resolve(name));
            node.confirm();
            assertTrue(Files.deleteIfExists(directory.resolve(name)));
            node.outbid(7);
        }
        assertStart(Map.of("a", "1"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "an open file may keep its name")
    void shouldLockAgainWhenOnlyTheLockFileIsDeleted(final boolean rewrites) throws IOException {
        final Path lock = directory.resolve(JournalDescriptor.LOCK_FILE);
        try (DurableNode node = startWith("1")) {
            Files.delete(lock);
            node.put("b", "2");
            node.remove("a");
            if (rewrites) {
                assertTrue(node.store().self().tryPurge(node.store().self().version()));
            }
            node.confirm();
            assertEquals(1, node.warnings().size());
            assertTrue(Files.exists(lock));
            assertThrows(JournalException.class, () -> DurableNode.start(directory));
        }
        assertStart(Map.of("b", "2"));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "an open file cannot be replaced")
    void shouldNotLockAgainWhenTheJournalWasReplacedToo() throws IOException {
        final Path lock = directory.resolve(JournalDescriptor.LOCK_FILE);
        try (DurableNode node = startWith("1")) {
            Files.delete(lock);
            Disk.REAL.replace(Files.copy(file, copy), file);
            node.put("a", "2");
            assertThrows(JournalException.class, node::confirm);
            assertTrue(Files.notExists(lock));
        }
        assertStart(Map.of("a", "1"));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a directory with open files cannot be moved")
    void shouldLeaveADirectoryAloneWhenItHasTakenThePlaceOfItsOwn() throws IOException {
        final Path other = root.resolve("other");
        DurableNode.start(other).close();
        try (DurableNode node = startWith("1")) {
            Files.move(directory, root.resolve("away"));
            Files.move(other, directory);
            node.put("a", "2");
            assertThrows(JournalException.class, node::confirm);
            assertThrows(JournalException.class, () -> node.outbid(7));
            node.put("b", "3");
            node.remove("a");
            assertTrue(node.store().self().tryPurge(node.store().self().version()));
            assertThrows(JournalException.class, node::write, "a rewrite");
        }
        assertStart(Map.of());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "files have no device numbers")
    void shouldLockAgainWhenTheVolumeIsMountedAgain(final boolean writesMeanwhile) throws IOException {
        final RemountableDisk disk = new RemountableDisk();
        try (DurableNode node = startWith("1", disk)) {
            for (final String value : List.of("2", "3")) {
                final Path unmounted = Files.move(directory, root.resolve("away"));
                node.put("a", value);
                if (writesMeanwhile) {
                    assertThrows(JournalException.class, node::confirm);
                }
                Files.move(unmounted, directory);
                disk.remount();
                node.confirm();
                assertTrue(node.warnings().get(0).contains("mounted again"));
            }
            assertThrows(JournalException.class, () -> DurableNode.start(directory));
        }
        assertStart(Map.of("a", "3"));
    }

    enum Replacement {
        LOCK,
        LOCK_WITH_THE_SAME_INODE,
        JOURNAL,
        JOURNAL_WITH_THE_SAME_INODE
    }

    @ParameterizedTest
    @EnumSource
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "files have no device numbers")
    void shouldNotLockAgainWhenARemountedVolumeHasAnotherFile(final Replacement replacement) throws IOException {
        final Path lock = directory.resolve(JournalDescriptor.LOCK_FILE);
        final RemountableDisk disk = new RemountableDisk();
        startWith("0").close();
        final byte[] other = Files.readAllBytes(file);
        try (DurableNode node = startWith("1", disk)) {
            switch (replacement) {
                case LOCK -> Disk.REAL.replace(Files.createFile(copy), lock);
                case LOCK_WITH_THE_SAME_INODE -> Files.setLastModifiedTime(lock, FileTime.fromMillis(0));
                case JOURNAL -> Disk.REAL.replace(Files.copy(file, copy), file);
                case JOURNAL_WITH_THE_SAME_INODE -> Files.write(file, other);
            }
            disk.remount();
            final byte[] before = Files.readAllBytes(file);
            assertThrows(JournalException.class, node::confirm);
            assertThrows(JournalException.class, node::confirm, "a retry");
            assertArrayEquals(before, Files.readAllBytes(file));
        }
    }
}

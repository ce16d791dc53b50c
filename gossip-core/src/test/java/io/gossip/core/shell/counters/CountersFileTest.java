package io.gossip.core.shell.counters;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.CountersFileException;
import io.gossip.NodeId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CountersFileTest {
    private static final NodeId NODE = NodeId.of("ä".repeat(127));
    /** Larger than any system gives. */
    private static final long NOBODY = Long.MAX_VALUE;

    @TempDir
    private Path folder;

    private Path path() {
        return folder.resolve("new").resolve("a.counters");
    }

    @Test
    void shouldReadWhatWasWritten() {
        try (CountersFile file = CountersFile.create(path(), NODE, 1_000)) {
            final CountersReading empty = CountersReading.read(path());
            assertEquals(List.of(), empty.counters());
            assertEquals(0, empty.heartbeatMs());

            file.add(7, "health", true);
            file.add(8, "health", false);
            assertTrue(file.copy(Map.of("health", -3L, "more", Long.MAX_VALUE), 2_000));

            final CountersReading read = CountersReading.read(path());
            assertEquals(NODE, read.node());
            assertEquals(1_000, read.startMs());
            assertEquals(2_000, read.heartbeatMs());
            assertEquals(ProcessHandle.current().pid(), read.process().pid());
            assertTrue(read.process().isAlive());
            assertEquals(
                    List.of(
                            new CountersReading.Counter(7, "health", true, -3),
                            new CountersReading.Counter(CountersFile.UNNUMBERED, "more", false, Long.MAX_VALUE)),
                    read.counters());
        }
        assertFalse(Files.exists(path()));
    }

    /** The process's umask decides who may read it, as of any file. */
    @Test
    void shouldHaveTheRightsOfAnyFileOfTheProcess() throws IOException {
        assumeTrue(folder.getFileSystem().supportedFileAttributeViews().contains("posix"), "no rights here");
        try (CountersFile file = CountersFile.create(path(), NODE, 0)) {
            assertTrue(file.copy(Map.of(), 1));
            final Path other = Files.createFile(folder.resolve("other"));
            assertEquals(Files.getPosixFilePermissions(other), Files.getPosixFilePermissions(path()));
        }
    }

    /** Peers come and go for as long as the node runs. */
    @Test
    void shouldUsePlacesAgainOfCountersThatAreMissing() {
        try (CountersFile file = CountersFile.create(path(), NODE, 0)) {
            for (long i = 0; i < 4 * CountersFileDescriptor.MAX_COUNTERS; i++) {
                file.add(9, "peer " + i, true);
                assertTrue(file.copy(Map.of("always", i, "peer " + i, -i), i));
                assertEquals(
                        Set.of(
                                new CountersReading.Counter(9, "peer " + i, true, -i),
                                new CountersReading.Counter(CountersFile.UNNUMBERED, "always", false, i)),
                        Set.copyOf(CountersReading.read(path()).counters()));
            }
        }
    }

    @Test
    void shouldKeepAsManyCountersAsThereIsRoomForAndNoLongerLabels() {
        try (CountersFile file = CountersFile.create(path(), NODE, 0)) {
            final Map<String, Long> many = new HashMap<>();
            for (long i = 0; i < 2 * CountersFileDescriptor.MAX_COUNTERS; i++) {
                many.put("x".repeat(400) + i, i);
            }
            assertTrue(file.copy(many, 1));
            final CountersReading read = CountersReading.read(path());
            assertEquals(CountersFileDescriptor.MAX_COUNTERS, read.counters().size());
            assertEquals("x".repeat(380), read.counters().get(0).label());
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the simulated dead process still has the file open")
    void shouldNotReplaceTheFileOfARunningProcessButThatOfADeadOne() throws IOException {
        final CountersFile first = CountersFile.create(path(), NODE, 0);
        final String message = assertThrows(
                        CountersFileException.class, () -> CountersFile.create(path(), NodeId.of("b"), 0))
                .getMessage();
        assertTrue(message.contains("pid=" + ProcessHandle.current().pid()), message);

        write(CountersFileDescriptor.PID_OFFSET, NOBODY);
        assertFalse(CountersReading.read(path()).process().isAlive());
        try (CountersFile second = CountersFile.create(path(), NodeId.of("b"), 0)) {
            assertTrue(first.copy(Map.of("x", 1L), 5), "into a file without a name");
            first.close();
            assertTrue(second.copy(Map.of("x", 2L), 6));
            assertEquals(6, CountersReading.read(path()).heartbeatMs(), "the other's file stays");
        }
        try (Stream<Path> files = Files.list(path().getParent())) {
            assertEquals(0, files.count());
        }
    }

    /** Another container numbers its processes for itself, and a clock that was set moves the start of every process. */
    @ParameterizedTest
    @ValueSource(ints = {CountersFileDescriptor.PID_OFFSET, CountersFileDescriptor.PROCESS_START_OFFSET})
    void shouldNotReplaceAFileThatIsStillWrittenThoughItsProcessIsNotFound(final int differing) throws Exception {
        try (CountersFile file = CountersFile.create(path(), NODE, 0)) {
            file.copy(Map.of(), 10_000);
            write(differing, NOBODY);
            write(CountersFileDescriptor.SPACE_OFFSET, 7);
            final AtomicBoolean isOver = new AtomicBoolean();
            final Thread node = new Thread(() -> {
                for (long copies = 1; !isOver.get(); copies++) {
                    file.copy(Map.of(), 10_000 + copies % 1_000);
                }
            });
            node.start();
            assertThrows(CountersFileException.class, () -> CountersFile.create(path(), NodeId.of("b"), 10_000));
            isOver.set(true);
            node.join();
            assertEquals(NODE, CountersReading.read(path()).node());
        }
    }

    /** As when a supervisor starts it again at once; files of the first release do not tell the container. */
    @ParameterizedTest
    @ValueSource(longs = {0, 7})
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the simulated dead process still has the file open")
    void shouldReplaceAFreshFileThatIsWrittenNoMore(final long space) throws IOException {
        final CountersFile dead = CountersFile.create(path(), NODE, 0);
        dead.copy(Map.of(), 10_000);
        write(CountersFileDescriptor.PID_OFFSET, NOBODY);
        write(CountersFileDescriptor.SPACE_OFFSET, space);
        assertTrue(CountersReading.read(path()).isAlive(12_900));
        assertFalse(CountersReading.read(path()).isAlive(13_000));
        CountersFile.create(path(), NodeId.of("b"), 12_900).close();
        dead.close();
    }

    @Test
    void shouldKnowAProcessOfItsOwnContainerToBeDeadHoweverFreshItsFile() throws IOException {
        final CountersFile dead = CountersFile.create(path(), NODE, 0);
        dead.copy(Map.of(), 10_000);
        write(CountersFileDescriptor.PID_OFFSET, NOBODY);
        assertFalse(CountersReading.read(path()).isAlive(10_000));
        dead.close();
    }

    /** Numbers of processes come again, and soon in a container. */
    @Test
    void shouldTellAProcessFromALaterOneOfItsNumber() throws IOException {
        try (CountersFile file = CountersFile.create(path(), NODE, 0)) {
            assertTrue(file.copy(Map.of(), 1));
            write(CountersFileDescriptor.PROCESS_START_OFFSET, 1);
            assertFalse(CountersReading.read(path()).process().isAlive());
        }
    }

    /** Setting the clock of a machine right moves the start of every process but the own. */
    @ParameterizedTest
    @CsvSource({"false, -2000, true", "false, 1000, true", "false, 2010, false", "true, 1000, false", "true, 0, true"})
    void shouldKnowAnotherProcessAgainAfterTheClockWasSetRight(
            final boolean isOwn, final long movedMs, final boolean isAlive) throws IOException {
        final ProcessHandle own = ProcessHandle.current();
        assumeTrue(isOwn || own.parent().isPresent(), "this process has no parent");
        final ProcessHandle process = isOwn ? own : own.parent().orElseThrow();
        final long startMs = process.info().startInstant().orElseThrow().toEpochMilli();
        try (CountersFile file = CountersFile.create(path(), NODE, 0)) {
            assertTrue(file.copy(Map.of(), 1));
            write(CountersFileDescriptor.PID_OFFSET, process.pid());
            write(CountersFileDescriptor.PROCESS_START_OFFSET, startMs + movedMs);
            assertEquals(isAlive, CountersReading.read(path()).process().isAlive());
        }
    }

    private void write(final int offset, final long value) throws IOException {
        final ByteBuffer bytes =
                ByteBuffer.allocate(Long.BYTES).order(ByteOrder.nativeOrder()).putLong(0, value);
        try (FileChannel channel = FileChannel.open(path(), StandardOpenOption.WRITE)) {
            channel.write(bytes, offset);
        }
    }

    @Test
    void shouldKeepLabelsOfAnyAlphabetReadableAndApart() {
        final Map<String, Long> counters =
                Map.of("round trip to büro, ns", 1L, "round trip to bäro, ns", 2L, "ä" + "€".repeat(200), 3L);
        try (CountersFile file = CountersFile.create(path(), NODE, 0)) {
            assertTrue(file.copy(counters, 1));
            final Map<String, Long> read = new HashMap<>();
            CountersReading.read(path()).counters().forEach(counter -> read.put(counter.label(), counter.value()));
            assertEquals(
                    Map.of("round trip to büro, ns", 1L, "round trip to bäro, ns", 2L, "ä" + "€".repeat(126), 3L),
                    read);
        }
    }

    @Test
    void shouldReadALabelUpToWhereItIsDamaged() throws IOException {
        try (CountersFile file = CountersFile.create(path(), NODE, 0)) {
            file.add(7, "health", true);
            final int length = CountersFileDescriptor.HEADER_LENGTH + CountersFileDescriptor.LABEL_LENGTH_OFFSET;
            write(length, 0x0061_6568_0000_00FFL); // "hea", then zeros
            assertEquals("hea", CountersReading.read(path()).counters().get(0).label());
        }
    }

    @Test
    void shouldWriteAndReadOnAnInterruptedThread() {
        Thread.currentThread().interrupt();
        try (CountersFile file = CountersFile.create(path(), NODE, 0)) {
            assertTrue(file.copy(Map.of("x", 1L), 5));
            assertEquals(5, CountersReading.read(path()).heartbeatMs());
        } finally {
            assertTrue(Thread.interrupted());
        }
    }

    @Test
    void shouldNameTheFileWhenItsNodeIdIsDamaged() throws IOException {
        try (CountersFile file = CountersFile.create(path(), NodeId.of("node"), 0)) {
            assertTrue(file.copy(Map.of(), 1));
            write(CountersFileDescriptor.NODE_LENGTH_OFFSET, 0x0101_0101_0000_0004L); // four control characters
            final String message = assertThrows(CountersFileException.class, () -> CountersReading.read(path()))
                    .getMessage();
            assertTrue(message.contains(path().toString()), message);
        }
    }

    @Test
    void shouldLeaveAloneWhatIsNoCountersFile() throws IOException {
        Files.createDirectories(path().getParent());
        for (final byte[] content : new byte[][] {{}, {1, 2, 3}, new byte[CountersFileDescriptor.fileLength()]}) {
            Files.write(path(), content);
            assertThrows(CountersFileException.class, () -> CountersFile.create(path(), NODE, 0));
            assertEquals(content.length, Files.size(path()));
        }
        assertThrows(CountersFileException.class, () -> CountersReading.read(folder.resolve("nothing")));
        assertThrows(CountersFileException.class, () -> CountersFile.create(path().resolve("below"), NODE, 0));
    }

    /** In code that was compiled meanwhile, the JVM may tell of a page that is gone much later than it was touched. */
    @Test
    void shouldGiveUpAFileThatIsCutOffAfterALongTime() throws IOException {
        final Map<String, Long> counters = new HashMap<>();
        for (long i = 0; i < 100; i++) {
            counters.put("counter " + i, i);
        }
        for (int life = 0; life < 10; life++) {
            try (CountersFile file = CountersFile.create(path(), NODE, 0)) {
                for (int i = 0; i < 5_000; i++) {
                    assertTrue(file.copy(counters, i));
                }
                try (FileChannel channel = FileChannel.open(path(), StandardOpenOption.WRITE)) {
                    channel.truncate(0);
                }
                assertFalse(file.copy(counters, 1));
            }
        }
    }

    /** The JVM answers a page that is gone with an error, where another process would die. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldGiveUpAFileThatIsCutOffUnderIt(final boolean isAddedBefore) throws IOException {
        try (CountersFile file = CountersFile.create(path(), NODE, 0)) {
            file.copy(Map.of("x", 1L), 1);
            try (FileChannel channel = FileChannel.open(path(), StandardOpenOption.WRITE)) {
                channel.truncate(0);
            }
            if (isAddedBefore) {
                file.add(7, "y", true);
            }
            assertFalse(file.copy(Map.of("x", 2L, "y", 3L), 2));
            assertFalse(file.copy(Map.of("x", 2L), 3));
        }
        assertFalse(Files.exists(path()));
    }
}

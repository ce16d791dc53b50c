package io.gossip.store.journal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.JournalException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AfterTry;
import net.jqwik.api.lifecycle.BeforeTry;

/** Crashes and damage in the directories of {@linkplain RandomHistory random histories}. */
@Tag("long")
final class JournalHistoryProperties {
    private static final int PAGE_LENGTH = 4096;

    private Path directory;
    private Path stateFile;

    @BeforeTry
    void createDirectory() throws IOException {
        directory = Files.createTempDirectory("history");
        stateFile = directory.resolve(JournalDescriptor.STATE_FILE);
    }

    @AfterTry
    void deleteDirectory() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            for (final Path file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(directory);
    }

    private RandomHistory crashed(final SplittableRandom random, final int crashes) throws IOException {
        final RandomHistory history = new RandomHistory(directory, random);
        for (int i = 0; i < crashes; i++) {
            history.runUntilCrash();
        }
        return history;
    }

    @Property(tries = 60, shrinking = ShrinkingMode.OFF)
    void startsWithEveryConfirmedWriteAfterAnyCrash(@ForAll final long seed) throws IOException {
        crashed(new SplittableRandom(seed), 12).run(true);
    }

    @Property(tries = 60, shrinking = ShrinkingMode.OFF)
    void refusesDamageOrStartsWithAPublishedStateAndWarns(@ForAll final long seed) throws IOException {
        final SplittableRandom random = new SplittableRandom(seed);
        final RandomHistory history = crashed(random, random.nextInt(4));
        history.run(random.nextBoolean());
        final List<Long> ends = List.copyOf(history.states().keySet());
        final byte[] whole = Files.readAllBytes(stateFile);
        for (int i = 0; i < 12; i++) {
            final int nearAnEnd = ends.get(random.nextInt(ends.size())).intValue() + random.nextInt(-3, 4);
            final int position = random.nextBoolean() ? random.nextInt(whole.length) : nearAnEnd % whole.length;
            checkStart(history, whole, damage(whole, position, random));
        }
    }

    @Property(tries = 20, shrinking = ShrinkingMode.OFF)
    void refusesEveryFlippedBitThatWouldLoseAValueAfterACleanStop(@ForAll final long seed) throws IOException {
        final SplittableRandom random = new SplittableRandom(seed);
        final RandomHistory history = crashed(random, 1);
        history.run(true);
        final byte[] bytes = Files.readAllBytes(stateFile);
        bytes[bytes.length - 1 - random.nextInt(50)] ^= 1;
        Files.write(stateFile, bytes);
        try (Journal journal = history.open()) {
            assertValues(history.states().lastEntry().getValue(), journal);
        } catch (final JournalException e) {
            assertRefused(history, stateFile, bytes);
        }
    }

    @Property(tries = 20, shrinking = ShrinkingMode.OFF)
    void keepsItsGenerationAndWarnsWhenARefusedFileIsDeleted(@ForAll final long seed, @ForAll final boolean isState)
            throws IOException {
        final SplittableRandom random = new SplittableRandom(seed);
        final RandomHistory history = crashed(random, 2);
        history.run(random.nextBoolean());
        final Path file = isState ? stateFile : directory.resolve(JournalDescriptor.COUNTER_FILE);
        final byte[] whole = Files.readAllBytes(file);
        final byte[] damaged = damage(whole, random.nextInt(Math.min(whole.length, 70)), random);
        Files.write(file, damaged);
        assertRefused(history, file, damaged);
        Files.delete(file);
        try (Journal journal = history.open()) {
            assertEquals(history.counter(), journal.counter());
            assertValues(isState ? Map.of() : history.states().lastEntry().getValue(), journal);
            assertTrue(journal.pollWarning().contains(file.toString()));
        }
    }

    private static byte[] damage(final byte[] whole, final int position, final SplittableRandom random) {
        final byte[] bytes = whole.clone();
        final int page = position - position % PAGE_LENGTH;
        switch (random.nextInt(3)) {
            case 0 -> bytes[position] ^= (byte) (1 << random.nextInt(Byte.SIZE));
            case 1 -> Arrays.fill(bytes, page, Math.min(bytes.length, page + PAGE_LENGTH), (byte) 0);
            default -> {
                return Arrays.copyOf(whole, position);
            }
        }
        return bytes;
    }

    /** The place of the damage determines the outcome. */
    private void checkStart(final RandomHistory history, final byte[] whole, final byte[] damaged) throws IOException {
        Files.delete(stateFile);
        Files.write(stateFile, damaged);
        final long intactLength = Arrays.equals(whole, damaged) ? whole.length : Arrays.mismatch(whole, damaged);
        final Map.Entry<Long, Map<String, String>> intact = history.states().floorEntry(intactLength);
        if (intact == null
                || hasWholeRecord(history.states().tailMap(intactLength).keySet(), whole, damaged)) {
            assertRefused(history, stateFile, damaged);
            return;
        }
        try (Journal journal = history.open()) {
            assertEquals(history.counter(), journal.counter());
            assertValues(intact.getValue(), journal);
            // A file that ends exactly after a record shows no trace of the later ones.
            assertEquals(damaged.length > intact.getKey(), journal.pollWarning() != null);
        }
    }

    private static boolean hasWholeRecord(final Set<Long> boundaries, final byte[] whole, final byte[] damaged) {
        int begin = -1;
        for (final long boundary : boundaries) {
            final int end = (int) boundary;
            if (begin >= 0 && end <= damaged.length && Arrays.equals(whole, begin, end, damaged, begin, end)) {
                return true;
            }
            begin = end;
        }
        return false;
    }

    private static void assertValues(final Map<String, String> expected, final Journal journal) {
        // The values are too long for a message.
        assertTrue(expected.equals(DurableNode.values(journal.recovered())), "the start gives another state");
    }

    private static void assertRefused(final RandomHistory history, final Path file, final byte[] content)
            throws IOException {
        final String message = assertThrows(
                        JournalException.class, () -> history.open().close())
                .getMessage();
        assertTrue(message.contains(file.toString()) && message.contains("move this file"), message);
        assertArrayEquals(content, Files.readAllBytes(file));
    }
}

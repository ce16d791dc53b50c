package io.gossip.store;

import static io.gossip.store.EditedReplica.OWNER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gossip.store.memory.Memory;
import java.lang.management.ManagementFactory;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class EditTest {
    private static final EntryVisitor IGNORE_ENTRY = (version, kind, buffer, key, keyLength, value, length) -> {};
    private static final ViewVisitor IGNORE_VIEW = (counter, nonce, version, live) -> {};

    private final EditedReplica replica = new EditedReplica(40, 40);
    private final OwnerReader reader = replica.store.reader();

    @Test
    void shouldUseTheLogWhenDeltaOrRecordIsTooLarge() {
        assertTrue(replica.write(0, Edit.MAX_ENTRIES, 40));
        assertFalse(replica.write(0, Edit.MAX_ENTRIES + 1, 40));
        final int longest = Edit.MAX_LENGTH - EntryDescriptor.OVERHEAD - 1;
        assertTrue(new EditedReplica(3, longest).write(0, 1, longest));
        assertFalse(new EditedReplica(3, longest + 1).write(0, 1, longest + 1));
        assertTrue(new EditedReplica(200, 1_000).write(0, 1, 1_000));
        assertFalse(new EditedReplica(220, 1_000).write(0, 1, 1_000));
        assertTrue(new EditedReplica(ViewDescriptor.MAX_RING_ROWS, 1).write(0, 1, 1));
        assertFalse(new EditedReplica(ViewDescriptor.MAX_RING_ROWS + 1, 1).write(0, 1, 1));
    }

    @Test
    void shouldFinishALongReadWhenEveryAttemptMeetsAMerge() {
        final long before = replica.record.version();
        final EntrySelector merging = (buffer, offset, length) -> {
            if (buffer.getByte(offset) == '0') {
                replica.write(7, 1, 40);
                assertTrue(replica.record.version() - before <= 3, "an edit, a compaction and an append");
            }
            return true;
        };

        assertTrue(reader.select(OWNER, merging, IGNORE_VIEW, IGNORE_ENTRY));

        assertEquals(1, replica.edits);
        assertEditsResume();
    }

    @Test
    void shouldStayAPlainLogWhenDeletionsAreFrequent() {
        for (int i = 0; i < 200; i++) {
            if (i % 30 == 0) {
                replica.merge(replica.emptyDelta(1).tombstone(replica.record.version() + 1, "gone"));
            }
            assertFalse(replica.write(i, 1, 40));
        }
        assertEditsResume();
    }

    @Test
    void shouldPurgeATombstoneThatLiesBehindAnEditedRow() {
        replica.merge(replica.emptyDelta(1).tombstone(41, "gone"));
        // Only the first key is written, so the others stay older than the tombstone.
        IntStream.range(0, 80).forEach(i -> replica.write(0, 1, 40));
        assertTrue(replica.write(5, 1, 40));
        replica.purgeFloor = 41;

        replica.merge(replica.emptyDelta(1).purge(replica.record.version() + 1, 41));

        reader.forEachEntry(
                OWNER,
                (version, kind, buffer, key, keyLength, value, length) -> assertNotEquals(EntryKind.TOMBSTONE, kind));
    }

    @Test
    void shouldLeaveANewLengthToTheLogWhenTheBytesOfTheRecordAreLimited() {
        final EditedReplica full = new EditedReplica(20, 40, 20);
        full.merge(full.emptyDelta(1).tombstone(21, "gone"));
        // Such large deltas leave no free space, so the size of the block is no reason to decline.
        IntStream.range(0, 30).forEach(i -> full.write(0, 20, 40));

        assertTrue(full.write(0, 12, 40));
        assertFalse(full.write(0, 12, 39));
    }

    @Test
    void shouldPauseEditsForLongerWhileTheyOftenDisturbReaders() {
        assertEquals(40, deltasPausedByAReader());
        assertEquals(78, deltasPausedByAReader());
        IntStream.range(0, 6).forEach(i -> deltasPausedByAReader());
        assertEquals(ViewDescriptor.MAX_RING_ROWS, deltasPausedByAReader());

        IntStream.range(0, 2 * ViewDescriptor.MAX_RING_ROWS).forEach(i -> replica.write(i, 1, 40));

        assertEquals(40, deltasPausedByAReader());
    }

    /** Requests appends, and writes until the next edit. */
    private int deltasPausedByAReader() {
        replica.record.requestAppends(replica.record.lastPublish());
        int paused = 1;
        while (!replica.write(0, 1, 40)) {
            paused += replica.record.areEditsPaused() ? 1 : 0;
        }
        return paused;
    }

    @Test
    void shouldUseTheLogWhenAKeyIsReadNonstop() throws InterruptedException {
        assertLogIsUsedBeside(
                () -> reader.read(OWNER, replica.keys.get(0), (counter, nonce, version, buffer, offset, length) -> {}));
    }

    @Test
    void shouldUseTheLogWhenACursorIsPolledNonstop() throws InterruptedException {
        assertLogIsUsedBeside(reader.cursor(OWNER, replica.keys.get(0))::refresh);
    }

    private void assertLogIsUsedBeside(final Runnable read) throws InterruptedException {
        assertTrue(replica.write(0, 1, 40));
        final Thread poller = new Thread(() -> {
            while (!Thread.interrupted()) {
                read.run();
            }
        });
        poller.start();
        try {
            final long endNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
            while (replica.write(0, 1, 40)) {
                assertTrue(System.nanoTime() - endNs < 0, "the reader has not requested appends");
            }
        } finally {
            poller.interrupt();
            poller.join();
        }
    }

    private void assertEditsResume() {
        IntStream.range(0, 2 * replica.keys.size()).forEach(i -> replica.write(i, 1, 40));
        assertTrue(replica.write(0, 1, 40));
    }

    @Test
    void shouldKeepAVisitorsBytesWhenItsValueIsEditedDuringTheCall() {
        assertTrue(reader.read(OWNER, replica.keys.get(0), (counter, nonce, version, buffer, offset, length) -> {
            assertTrue(replica.write(0, 1, 40));
            assertEquals(1, buffer.getByte(offset));
        }));
        reader.forEachEntry(OWNER, (version, kind, buffer, key, keyLength, value, length) -> {
            assertTrue(replica.write(0, 1, 40));
            assertEquals(version, buffer.getByte(value));
        });
    }

    @Test
    void shouldNotCompleteAFailedEditWhenItsRecordWasReleased() {
        replica.inEdit = () -> {
            throw new StackOverflowError();
        };
        assertThrows(StackOverflowError.class, () -> replica.write(0, 1, 40));
        replica.store.replica().release(OWNER);
        replica.store.replica().hold(OWNER);
        replica.notifiedVersion = 0;

        replica.merge(replica.delta(0, 40, 40));

        assertEquals(new EditedReplica(40, 40).store.reader().snapshot(OWNER), reader.snapshot(OWNER));
    }

    @Test
    void shouldMostlyEditWhenLengthsVary() {
        final Random random = new Random(1);
        final int writes = 10_000;
        for (int i = 0; i < writes; i++) {
            replica.write(random.nextInt(40), 1, random.nextInt(30, 50));
        }
        assertTrue(replica.edits > writes / 2, "edits=" + replica.edits);
    }

    @Test
    void shouldTakeNoMoreMemoryThanTheLogWhenValuesShrink() {
        final EditedReplica log = new EditedReplica(40, 40);
        for (final int length : new int[] {200, 170, 150, 8}) {
            for (int i = 0; i < 200; i++) {
                replica.write(i, 1, length);
                log.merge(log.delta(i, 1, length));
            }
            assertTrue(
                    replica.store.replica().usedMemory() <= log.store.replica().usedMemory(), "length=" + length);
        }
    }

    @Test
    void shouldCompactInsteadOfEditingWhileMemoryIsScarce() {
        final Memory memory = replica.record.memory();
        final long other = memory.allocate(1 << 20);
        memory.refuseWhile(() -> true);
        assertEquals(Memory.NONE, memory.allocate(1 << 20));

        assertFalse(replica.write(0, 1, 40));

        memory.free(other);
        assertEditsResume();
    }

    @ParameterizedTest
    @ValueSource(ints = {40, 1_000, 3_000})
    void shouldKeepMergingWhenDirectMemoryRunsOutAfterEdits(final int valueLength) {
        final EditedReplica steady = new EditedReplica(40, 40);
        final Memory memory = steady.record.memory();
        steady.write(0, 40, valueLength);
        steady.write(0, 1, 40);
        takeFreeBlocks(memory);
        IntStream.range(0, 2_000).forEach(i -> steady.write(0, 1, 40));
        assertTrue(steady.write(0, 1, 40));

        memory.refuseWhile(() -> true);

        // Each merge asserts that it is published.
        steady.merge(steady.emptyDelta(1)
                .tombstone(steady.record.version() + 1, steady.keys.get(1).name()));
        IntStream.range(0, 100).forEach(i -> steady.write(2, 1, valueLength));
    }

    /** Stands for the records of members that join. */
    private static void takeFreeBlocks(final Memory memory) {
        memory.trim();
        while (memory.hasFree(1_000)) {
            memory.allocate(1_000);
        }
    }

    @Test
    void shouldGiveAWholeRecordFreeSpaceBeforeItIsEdited() {
        replica.write(0, 40, 40);

        assertFalse(replica.write(0, 1, 40));
        assertTrue(replica.write(0, 1, 40));
    }

    @Test
    void shouldAllocateNothingWhenEditsAreMergedAndReadHalfway() {
        final ValueCursor cursor = reader.cursor(OWNER, replica.keys.get(0));
        final Runnable reads = () -> {
            cursor.refresh();
            reader.read(OWNER, replica.keys.get(0), (counter, nonce, version, buffer, offset, length) -> {});
            reader.readAll(OWNER, replica.keys, IGNORE_VIEW, IGNORE_ENTRY);
            reader.select(OWNER, (buffer, offset, length) -> true, IGNORE_VIEW, IGNORE_ENTRY);
            reader.forEachEntry(OWNER, IGNORE_ENTRY);
        };
        replica.inEdit = reads;
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        // The first round creates the working memory, and the compiler may allocate in any.
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 50; round++) {
            final ChunkBuffer delta = replica.delta(0, 3, 40).encode();
            final long before = threads.getCurrentThreadAllocatedBytes();
            replica.merge(delta);
            reads.run();
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }
        assertEquals(50, replica.edits);
        assertEquals(0, least);
    }

    @Test
    void shouldAllocateNothingWhenARecordIsReadAgainAfterEdits() {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final View view = new View();
        // The compiler may allocate in any round.
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 10; round++) {
            final EditedReplica edited = new EditedReplica(40, 40);
            final CopyBuffer whole = new CopyBuffer();
            final CopyBuffer recent = new CopyBuffer();
            edited.record.show(view);
            whole.addEntriesAfter(view, 0);
            recent.addEntriesAfter(view, 30);
            whole.clear();
            recent.clear();
            IntStream.range(0, 10).forEach(i -> assertTrue(edited.write(4 * i, 1, 40)));
            edited.record.show(view);

            final long before = threads.getCurrentThreadAllocatedBytes();
            whole.addEntriesAfter(view, 0);
            recent.addEntriesAfter(view, 40);
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }
        assertEquals(0, least);
    }

    @Test
    void shouldAlignTheFieldsThatReadersShare() {
        IntStream.of(
                        ViewDescriptor.COUNTER_OFFSET,
                        ViewDescriptor.NONCE_OFFSET,
                        ViewDescriptor.BUILT_VERSION_OFFSET,
                        ViewDescriptor.COMMIT_OFFSET,
                        ViewDescriptor.HEADER_LENGTH,
                        ViewDescriptor.ROW_LENGTH)
                .forEach(offset -> assertEquals(0, offset % Long.BYTES));
        IntStream.of(
                        ViewDescriptor.LENGTH_OFFSET,
                        ViewDescriptor.INDEX_SLOTS_OFFSET,
                        ViewDescriptor.PURGE_LINK_OFFSET,
                        ViewDescriptor.BUILT_ROWS_OFFSET,
                        ViewDescriptor.ROW_PREVIOUS_OFFSET,
                        ViewDescriptor.ROW_RETIRED_OFFSET)
                .forEach(offset -> assertEquals(0, offset % Integer.BYTES));
        assertEquals(0, (ViewDescriptor.ROW_OLDER_OFFSET | ViewDescriptor.ROW_NEWER_OFFSET) % Character.BYTES);
        final View view = new View();
        for (int length = 0; length < 8; length++) {
            new EditedReplica(17, length).record.show(view);
            final int index =
                    view.base() + view.length() - view.header(ViewDescriptor.INDEX_SLOTS_OFFSET) * Integer.BYTES;
            assertEquals(0, view.bytes().alignmentOffset(view.base(), Long.BYTES));
            assertEquals(0, view.bytes().alignmentOffset(index, Integer.BYTES));
        }
    }
}

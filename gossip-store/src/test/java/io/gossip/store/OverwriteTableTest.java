package io.gossip.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.spi.NioBuffer;
import io.gossip.store.OverwriteTable.Outcome;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Suspends a writer in the middle of an overwrite, which is possible while it asks for admission. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class OverwriteTableTest {
    private static final StoreKey<byte[]> KEY = StoreKey.bytes("key");

    private volatile Runnable onAdmission = () -> {};
    private volatile boolean isAdmitted = true;
    private final OverwriteTable table = new OverwriteTable(
            key -> {
                final boolean answer = isAdmitted;
                final Runnable task = onAdmission;
                onAdmission = () -> {};
                task.run();
                return answer;
            },
            0,
            1);

    @BeforeEach
    void open() {
        table.open();
    }

    private static byte[] value(final int length, final int content) {
        final byte[] value = new byte[length];
        Arrays.fill(value, (byte) content);
        return value;
    }

    private static Outcome write(final OverwriteTable into, final byte[] value) {
        return new SelfWrite().put(KEY, value, 0, StoreLimits.defaults()).tryWriteTo(into);
    }

    private static byte[] first(final OverwriteList list) {
        final byte[] value = new byte[OverwriteTable.MAX_VALUE_LENGTH];
        list.putValue(0, NioBuffer.wrapping(value), 0);
        return Arrays.copyOf(value, list.firstLength());
    }

    private byte[] read() {
        final OverwriteList list = new OverwriteList().clear();
        assertTrue(table.read(KEY, 0, list));
        return first(list);
    }

    private byte[] fold() {
        final OverwriteList list = new OverwriteList().clear();
        table.beginFold(table.foldedVersion(), list);
        table.endFold();
        return first(list);
    }

    /** The next writer has taken a spare and read the head when another thread runs the task. */
    private void whileNextWriterIsSuspended(final Runnable task) {
        write(table, value(1, 1));
        fold(); // the other bank has not been admitted yet
        onAdmission = () -> CompletableFuture.runAsync(task, work -> new Thread(work).start())
                .join();
    }

    @Test
    void shouldWriteReadAndFoldWhileAWriterOf64BytesIsSuspended() {
        whileNextWriterIsSuspended(() -> {
            for (int i = 0; i < 1_000; i++) {
                final byte[] value = value(64 - i % 65, i);
                assertEquals(Outcome.WRITTEN, write(table, value));
                assertArrayEquals(value, i % 3 == 0 ? fold() : read());
            }
        });
        assertEquals(Outcome.WRITTEN, write(table, value(64, -1)));
        assertEquals(1_002, table.version());
        assertArrayEquals(value(64, -1), read());
    }

    @Test
    void shouldRefuseASuspendedWriterWhenItsKeyIsRemovedMeanwhile() {
        whileNextWriterIsSuspended(() -> {
            table.close();
            isAdmitted = false;
            table.disable(KEY);
            table.advanceTo(2);
            table.open();
        });
        assertEquals(Outcome.REFUSED, write(table, value(64, 2)));
        assertEquals(2, table.version());
    }

    @Test
    void shouldShareOneCellWhenTwoFirstOverwritesRace() {
        onAdmission = () -> write(table, value(64, 1));
        assertEquals(Outcome.WRITTEN, write(table, value(3, 2)));
        final OverwriteList all = new OverwriteList().clear();
        assertTrue(table.tryReadAll(0, 2, all));
        assertEquals(1, all.size());
        assertArrayEquals(value(3, 2), first(all));
    }

    @Test
    void shouldContinueInANewTableWhenTheSequenceRunsOut() {
        table.close();
        table.advanceTo(table.maxVersion() - 1);
        assertFalse(table.needsSuccessor(table.version(), 1));
        table.open();
        assertEquals(Outcome.WRITTEN, write(table, value(8, 1)));
        assertEquals(Outcome.REFUSED, write(table, value(8, 2)));
        assertTrue(table.needsSuccessor(table.version() + 1, 1));
        final OverwriteTable next = table.successor(table.version() + 1, 1);
        next.open();
        assertEquals(Outcome.WRITTEN, write(next, value(8, 3)));
        assertEquals(table.maxVersion() + 2, next.version());
    }

    @ParameterizedTest
    @ValueSource(ints = {63, 64, 4_032, 4_096, 1_000_000})
    void shouldListTheDirtyCellsWhateverTheNumberOfLevels(final int cells) {
        final DirtyCells dirty = new DirtyCells(cells);
        for (int round = 0; round < 2; round++) {
            dirty.add(cells / 2 + round);
            dirty.add(cells - 1);
            assertEquals(cells / 2 + round, dirty.next(0));
            assertEquals(cells - 1, dirty.next(cells / 2 + round + 1));
            assertEquals(DirtyCells.NONE, dirty.next(cells));
            dirty.clear();
            assertEquals(DirtyCells.NONE, dirty.next(0));
        }
    }
}

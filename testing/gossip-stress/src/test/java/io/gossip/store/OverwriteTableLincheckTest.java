package io.gossip.store;

import io.gossip.StoreKey;
import io.gossip.spi.NioBuffer;
import java.util.Arrays;
import java.util.List;
import org.jetbrains.kotlinx.lincheck.Actor;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionScenario;
import org.jetbrains.lincheck.datastructures.ManagedStrategyGuaranteeKt;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Model checks the lock-free table on its own, with one variable as the log. {@code -Dinterleavings} lengthens the search. */
@Tag("long")
public class OverwriteTableLincheckTest {
    @Test
    void shouldBeLinearizableAndObstructionFree() throws NoSuchMethodException {
        final Actor get = call("get");
        final Actor version = call("version");
        final Actor fold = call("fold");
        final List<Actor> after = List.of(get, fold, get, version);
        new ModelCheckingOptions()
                .iterations(0)
                .invocationsPerIteration(Integer.getInteger("interleavings", 150))
                // A stalled writer, whose write another thread has to install, fold and overwrite.
                .addCustomScenario(new ExecutionScenario(
                        List.of(), List.of(List.of(put(1)), List.of(version, fold, get, put(2))), after, null))
                // A stalled reader, whose node is reused for another key.
                .addCustomScenario(new ExecutionScenario(
                        List.of(put(1)), List.of(List.of(get, fold), List.of(put(2), call("putOther"))), after, null))
                // A stalled reader of several words, whose node is refilled with a value of another length.
                .addCustomScenario(new ExecutionScenario(
                        List.of(put(24)), List.of(List.of(get), List.of(put(17), put(9))), after, null))
                // A stalled writer of 64 bytes, and a fold, while the cell goes from narrow to wide nodes.
                .addCustomScenario(new ExecutionScenario(
                        List.of(put(1)), List.of(List.of(put(64)), List.of(put(2), fold, put(16), get)), after, null))
                // Two first overwrites of one key.
                .addCustomScenario(
                        new ExecutionScenario(List.of(), List.of(List.of(put(9)), List.of(put(10), get)), after, null))
                .addGuarantee(ManagedStrategyGuaranteeKt.forClasses(
                                Backoff.class.getName(), NioBuffer.class.getName(), Values.class.getName())
                        .allMethods()
                        .ignore())
                // Lincheck does not support views of byte arrays.
                .addGuarantee(ManagedStrategyGuaranteeKt.forClasses(CellPages.class.getName())
                        .methods("wordAt")
                        .ignore())
                // Not the method that copies a node, because that is where a value could tear.
                .addGuarantee(ManagedStrategyGuaranteeKt.forClasses(OverwriteList.class.getName())
                        .methods((String name) -> !name.equals("copyValue"))
                        .ignore())
                .checkObstructionFreedom(true)
                .minimizeFailedScenario(false)
                .check(Operations.class);
    }

    private static Actor call(final String name) throws NoSuchMethodException {
        return new Actor(Operations.class.getMethod(name), List.of());
    }

    private static Actor put(final int value) throws NoSuchMethodException {
        return new Actor(Operations.class.getMethod("put", int.class), List.of(value));
    }

    /** The value {@code n} consists of {@code n} bytes that are all {@code n}. */
    static final class Values {
        static final long TORN = -1;

        private Values() {}

        static byte[] of(final int value) {
            final byte[] bytes = new byte[OverwriteTable.MAX_VALUE_LENGTH];
            Arrays.fill(bytes, 0, value, (byte) value);
            return bytes;
        }

        static long first(final OverwriteList list) {
            final byte[] bytes = new byte[OverwriteTable.MAX_VALUE_LENGTH];
            list.putValue(0, NioBuffer.wrapping(bytes), 0);
            final int length = list.firstLength();
            return Arrays.equals(bytes, 0, length, of(length), 0, length) ? length : TORN;
        }
    }

    public static class Operations {
        private final StoreKey<Long> key = StoreKey.int64("key");
        private final StoreKey<Long> other = StoreKey.int64("other");
        private final OverwriteTable table = new OverwriteTable(any -> true, 0, 2);
        private volatile long logged;

        public Operations() {
            table.open();
        }

        public boolean put(final int value) {
            return write(key, value);
        }

        public boolean putOther() {
            return write(other, 7);
        }

        private boolean write(final StoreKey<?> to, final int value) {
            final long firstWord = value * 0x0101_0101_0101_0101L;
            return table.tryWrite(to, value, firstWord, Values.of(value), 0) == OverwriteTable.Outcome.WRITTEN;
        }

        public long version() {
            return table.version();
        }

        public long get() {
            final OverwriteList found = new OverwriteList();
            while (true) {
                final long folded = table.foldedVersion();
                final long value = table.read(key, folded, found.clear()) ? Values.first(found) : logged;
                if (table.foldedVersion() == folded) {
                    return value;
                }
            }
        }

        public void fold() {
            if (table.version() > table.foldedVersion()) {
                final OverwriteList frozen = new OverwriteList();
                table.beginFold(table.foldedVersion(), frozen.clear());
                if (key.equals(frozen.key(0))) {
                    logged = Values.first(frozen);
                }
                table.endFold();
            }
        }
    }
}

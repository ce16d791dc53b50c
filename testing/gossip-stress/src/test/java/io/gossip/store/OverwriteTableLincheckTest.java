package io.gossip.store;

import io.gossip.StoreKey;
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
                .addGuarantee(ManagedStrategyGuaranteeKt.forClasses(
                                Backoff.class.getName(), OverwriteList.class.getName(), CellIndex.class.getName())
                        .allMethods()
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

    public static class Operations {
        private final StoreKey<Long> key = StoreKey.int64("key");
        private final StoreKey<Long> other = StoreKey.int64("other");
        private final OverwriteTable table = new OverwriteTable(0);
        private volatile long logged;

        public Operations() {
            table.tryEnable(key, Long.BYTES);
            table.tryEnable(other, Long.BYTES);
            table.setClosed(false);
        }

        public boolean put(final int value) {
            return table.tryWrite(key, Long.BYTES, value);
        }

        public boolean putOther() {
            return table.tryWrite(other, Long.BYTES, -1);
        }

        public long version() {
            return table.version();
        }

        public long get() {
            final OverwriteList found = new OverwriteList();
            while (true) {
                final long folded = table.foldedVersion();
                final long value = table.read(key, folded, found.clear()) ? found.firstBits() : logged;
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
                    logged = frozen.firstBits();
                }
                table.endFold();
            }
        }
    }
}

package io.gossip.stress;

import io.gossip.StoreKey;
import io.gossip.store.OwnerStore;
import io.gossip.store.ValueCursor;
import java.util.List;
import org.jetbrains.lincheck.datastructures.BooleanGen;
import org.jetbrains.lincheck.datastructures.IntGen;
import org.jetbrains.lincheck.datastructures.ManagedStrategyGuaranteeKt;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Model checks the whole own record against a plain array. That takes minutes, so it runs only if {@code -Dscenarios} is given. */
@EnabledIfSystemProperty(named = "scenarios", matches = "\\d+")
public class OverwriteLincheckTest {
    private static final List<StoreKey<Long>> KEYS = List.of(OwnKeys.LEFT, OwnKeys.RIGHT);

    @Test
    void shouldBeLinearizableAndObstructionFreeWhenThreadsOverwriteReadAndFold() {
        options().checkObstructionFreedom(true).check(LockFreeOperations.class);
    }

    @Test
    void shouldBeLinearizableWhenOtherWritesTakeTheLock() {
        options().check(AllOperations.class);
    }

    private static ModelCheckingOptions options() {
        return new ModelCheckingOptions()
                .iterations(Integer.getInteger("scenarios"))
                .invocationsPerIteration(Integer.getInteger("interleavings", 150))
                .threads(2)
                .actorsPerThread(3)
                .actorsBefore(1)
                .actorsAfter(2)
                // Only one thread at a time uses these, so switching threads inside them finds nothing.
                .addGuarantee(ManagedStrategyGuaranteeKt.forClasses(
                                (String name) -> name.matches(
                                        "io\\.gossip\\.(spi\\..*|store\\.(Backoff|ThreadScratch|KnownKey|CopyBuffer|SelfBatch|Writes|View|ViewChange|ViewBuilder|CompactionPolicy))"))
                        .allMethods()
                        .ignore())
                // The same, except for the methods that fill or copy a node.
                .addGuarantee(ManagedStrategyGuaranteeKt.forClasses(
                                "io.gossip.store.OverwriteList", "io.gossip.store.SelfWrite")
                        .methods((String name) -> !name.equals("copyValue") && !name.equals("tryWriteTo"))
                        .ignore())
                // Its list of accounts outlives a scenario and depends on the garbage collector.
                .addGuarantee(ManagedStrategyGuaranteeKt.forClasses("io.gossip.store.SharedPageBudget")
                        .allMethods()
                        .ignore())
                // Lincheck does not support views of byte arrays.
                .addGuarantee(ManagedStrategyGuaranteeKt.forClasses("io.gossip.StoreKey", "io.gossip.store.CellPages")
                        .methods("longAt", "wordAt")
                        .ignore())
                .addGuarantee(ManagedStrategyGuaranteeKt.forClasses("io.gossip.store.ViewAppender")
                        .methods("copy")
                        .ignore())
                // Lincheck would take this loop over the reader's private copy for a spin lock.
                .addGuarantee(ManagedStrategyGuaranteeKt.forClasses(OwnKeys.class.getName())
                        .methods("lengthIfWhole")
                        .ignore())
                .sequentialSpecification(Model.class);
    }

    private static StoreKey<Long> key(final boolean isRight) {
        return isRight ? OwnKeys.RIGHT : OwnKeys.LEFT;
    }

    public static class LockFreeOperations {
        final OwnerStore store = Rounds.store();

        public LockFreeOperations() {
            OwnKeys.putBoth(store, 1);
            store.self().put(OwnKeys.TEXT, OwnKeys.text(0));
        }

        @Operation
        public void putLeft(@Param(gen = IntGen.class, conf = "2:99") final int value) {
            store.self().putLong(OwnKeys.LEFT, value);
        }

        @Operation
        public void put(
                @Param(gen = BooleanGen.class) final boolean isRight,
                @Param(gen = IntGen.class, conf = "100:199") final int value) {
            store.self().putLong(key(isRight), value);
        }

        @Operation
        public void putText(@Param(gen = IntGen.class, conf = "7:20") final int length) {
            store.self().put(OwnKeys.TEXT, OwnKeys.text(length));
        }

        @Operation
        public int getText() {
            return OwnKeys.textLength(store);
        }

        @Operation
        public long get(@Param(gen = BooleanGen.class) final boolean isRight) {
            return OwnKeys.value(store, key(isRight));
        }

        @Operation
        public long getByCursor() {
            final ValueCursor cursor = store.reader().cursor(Rounds.SELF, OwnKeys.LEFT);
            return cursor.refresh() ? cursor.bits() : 0;
        }

        @Operation
        public List<Long> versionAndSum() {
            final long[] seen = {0, 0};
            store.reader()
                    .readAll(
                            Rounds.SELF,
                            KEYS,
                            (counter, nonce, version, live) -> seen[0] = version,
                            (version, kind, buffer, key, keyLength, value, length) ->
                                    seen[1] += OwnKeys.LEFT.codec().decode(buffer, value, length));
            return List.of(seen[0], seen[1]);
        }

        @Operation
        public void fold() {
            store.self().tryFold();
        }
    }

    public static class AllOperations extends LockFreeOperations {
        @Operation
        public void putBoth(@Param(gen = IntGen.class, conf = "200:299") final int value) {
            OwnKeys.putBoth(store, value);
        }

        @Operation
        public boolean remove(@Param(gen = BooleanGen.class) final boolean isRight) {
            return store.self().remove(key(isRight));
        }
    }

    /** The sequential specification. A value of 0 stands for none. */
    public static class Model {
        private final long[] values = {1, 1};
        private long version = 3;
        private int textLength;

        public void putLeft(final int value) {
            put(false, value);
        }

        public void put(final boolean isRight, final int value) {
            values[isRight ? 1 : 0] = value;
            version++;
        }

        public long get(final boolean isRight) {
            return values[isRight ? 1 : 0];
        }

        public void putText(final int length) {
            textLength = length;
            version++;
        }

        public int getText() {
            return textLength;
        }

        public long getByCursor() {
            return get(false);
        }

        public List<Long> versionAndSum() {
            return List.of(version, values[0] + values[1]);
        }

        public void fold() {}

        public void putBoth(final int value) {
            put(false, value);
            put(true, value);
        }

        public boolean remove(final boolean isRight) {
            final boolean hasValue = get(isRight) != 0;
            if (hasValue) {
                put(isRight, 0);
            }
            return hasValue;
        }
    }
}

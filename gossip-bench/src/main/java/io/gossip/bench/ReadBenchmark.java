package io.gossip.bench;

import io.gossip.NodeId;
import io.gossip.bench.baseline.FlatSlots;
import io.gossip.bench.baseline.KeyMap;
import io.gossip.bench.report.Baseline;
import io.gossip.bench.report.GarbageFree;
import io.gossip.bench.workload.FilledStore;
import io.gossip.bench.workload.ReadOrder;
import io.gossip.bench.workload.SummingVisitor;
import io.gossip.bench.workload.Workload;
import io.gossip.store.OwnerReader;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Reading one key of one owner, per read; any owner, any key. The id is equal to the one in the store and not the same
 * object, as with ids that users make or parse.
 *
 * <p>What is read next depends on the length of the value read last, which is always the same, but no processor knows. So
 * each read begins when the last one has its value, as if something was done with it. Otherwise the processor reads ahead,
 * the further the shorter the code is, and waits for the memory once for several of them.
 */
@GarbageFree
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@OperationsPerInvocation(ReadOrder.LENGTH)
public class ReadBenchmark {
    /** A store, and what is read of it. */
    @State(Scope.Thread)
    public static class Filled {
        @Param({"128", "1024", "8192"})
        public int owners;

        final SummingVisitor visitor = new SummingVisitor();
        OwnerReader reader;
        ReadOrder order;

        @Setup(Level.Trial)
        public void setUp() {
            reader = new FilledStore(Workload.owners(owners)).store().reader();
            order = new ReadOrder(Workload.owners(owners), 42);
        }
    }

    /** The same in a map, with the names at hand. */
    @State(Scope.Thread)
    public static class Mapped {
        @Param({"128", "1024", "8192"})
        public int owners;

        String[] names;
        KeyMap map;

        @Setup(Level.Trial)
        public void setUp() {
            final NodeId[] ids = Workload.owners(owners);
            map = new KeyMap();
            final byte[] value = new byte[Workload.VALUE_LENGTH];
            Arrays.fill(value, (byte) 1);
            for (int owner = 0; owner < owners; owner++) {
                for (int key = 0; key < Workload.KEYS; key++) {
                    map.put(KeyMap.name(ids[owner], Workload.keyName(key)), 1, value);
                }
            }
            names = KeyMap.names(new ReadOrder(ids, 42));
        }
    }

    /** The same in slots. */
    @State(Scope.Thread)
    public static class Slotted {
        @Param({"128", "1024", "8192"})
        public int owners;

        final byte[] value = new byte[Workload.VALUE_LENGTH];
        FlatSlots slots;
        ReadOrder order;

        @Setup(Level.Trial)
        public void setUp() {
            slots = new FlatSlots(Workload.owners(owners), 0);
            order = new ReadOrder(Workload.owners(owners), 42);
        }
    }

    /** @return the number itself, as no value is that long */
    private static int after(final int read, final int lastLength) {
        return read + lastLength / (2 * Workload.VALUE_LENGTH);
    }

    @Benchmark
    public long read(final Filled filled) {
        int length = 0;
        for (int i = 0; i < ReadOrder.LENGTH; i++) {
            final int next = after(i, length);
            if (!filled.reader.read(filled.order.id(next), filled.order.key(next), filled.visitor)) {
                throw new IllegalStateException("not found, owner=" + filled.order.id(next));
            }
            length = filled.visitor.lastLength();
        }
        return filled.visitor.sum();
    }

    @Benchmark
    @Baseline("map of records")
    public long map(final Mapped mapped) {
        long sum = 0;
        int length = 0;
        for (int i = 0; i < ReadOrder.LENGTH; i++) {
            final byte[] value = mapped.map.find(mapped.names[after(i, length)]).value();
            sum += value[0];
            length = value.length;
        }
        return sum;
    }

    @Benchmark
    @Baseline("flat slots")
    public long slots(final Slotted slotted) {
        long sum = 0;
        for (int i = 0; i < ReadOrder.LENGTH; i++) {
            final int next = after(i, (int) sum);
            slotted.slots.read(slotted.order.owner(next), slotted.order.keyNumber(next), slotted.value);
            sum += slotted.value[0];
        }
        return sum;
    }
}

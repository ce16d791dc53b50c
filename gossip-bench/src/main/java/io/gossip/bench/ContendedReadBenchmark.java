package io.gossip.bench;

import io.gossip.NodeId;
import io.gossip.bench.baseline.KeyMap;
import io.gossip.bench.report.Baseline;
import io.gossip.bench.report.GarbageFree;
import io.gossip.bench.workload.FilledStore;
import io.gossip.bench.workload.ReadOrder;
import io.gossip.bench.workload.SummingVisitor;
import io.gossip.bench.workload.Workload;
import io.gossip.store.OwnerReader;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Group;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Reading one key of one owner while another thread merges chunks of eight keys, which are given to it without a packet
 * around: a hundred thousand a second, far more than a network brings, or without a pause. Reads are of the owners that it publishes, of others in the same
 * store, or of a store that nobody writes to while the other thread writes to a second one: the baseline, with the same load on
 * the machine. With one owner reader and writer meet all the time.
 *
 * <p>A read is one call here, and a write one chunk; each thread's figure is its own. If {@code writesPerSecond} limits the writer,
 * its score is only the interval between its writes.
 */
@GarbageFree
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class ContendedReadBenchmark {
    /** Returns the next position. No value is long enough to change it, but the processor has to wait for the previous read. */
    private static int after(final int position, final int lastLength) {
        return (position + 1 + lastLength / (2 * Workload.VALUE_LENGTH)) & (ReadOrder.LENGTH - 1);
    }

    /** Twice the owners: the first half is written to, and another store like it. */
    @State(Scope.Benchmark)
    public static class Stores {
        @Param({"1", "1024"})
        public int owners;

        /** Writes of the other thread, 0 for as many as there can be. */
        @Param({"100000", "0"})
        public int writesPerSecond;

        FilledStore written;
        OwnerReader quiet;

        @Setup(Level.Trial)
        public void setUp() {
            written = new FilledStore(Workload.owners(2 * owners));
            quiet = new FilledStore(Workload.owners(2 * owners)).store().reader();
        }
    }

    /** A reader's place. */
    @State(Scope.Thread)
    public static class Reads {
        private final SummingVisitor visitor = new SummingVisitor();
        private ReadOrder first;
        private ReadOrder second;
        private int next;

        @Setup(Level.Trial)
        public void setUp(final Stores stores) {
            first = new ReadOrder(Workload.owners(stores.owners), 42);
            second = new ReadOrder(Workload.owners(stores.owners, stores.owners), 42);
        }

        long readWritten(final OwnerReader reader) {
            return read(reader, first);
        }

        long readOthers(final OwnerReader reader) {
            return read(reader, second);
        }

        private long read(final OwnerReader reader, final ReadOrder order) {
            next = after(next, visitor.lastLength());
            if (!reader.read(order.id(next), order.key(next), visitor)) {
                throw new IllegalStateException("not found, owner=" + order.id(next));
            }
            return visitor.sum();
        }
    }

    /** When the writer writes. It never sleeps: that would give its processor to others. */
    @State(Scope.Thread)
    public static class Pace {
        private long intervalNs;
        private long nextNs;

        @Setup(Level.Iteration)
        public void setUp(final Stores stores) {
            intervalNs = stores.writesPerSecond == 0 ? 0 : TimeUnit.SECONDS.toNanos(1) / stores.writesPerSecond;
            nextNs = System.nanoTime();
        }

        void await() {
            if (intervalNs > 0) {
                nextNs += intervalNs;
                while (System.nanoTime() < nextNs) {
                    Thread.onSpinWait();
                }
            }
        }
    }

    /** A writer's place. */
    @State(Scope.Thread)
    public static class Merges {
        private ReadOrder order;
        private int next;

        @Setup(Level.Trial)
        public void setUp(final Stores stores) {
            order = new ReadOrder(Workload.owners(stores.owners), 7);
        }

        void merge(final FilledStore store, final Pace pace) {
            next = next + 1 & ReadOrder.LENGTH - 1;
            store.mergeNext(order.owner(next));
            pace.await();
        }
    }

    @Benchmark
    @Group("sameOwners")
    public long readSame(final Stores stores, final Reads reads) {
        return reads.readWritten(stores.written.store().reader());
    }

    @Benchmark
    @Group("sameOwners")
    public void mergeSame(final Stores stores, final Merges merges, final Pace pace) {
        merges.merge(stores.written, pace);
    }

    @Benchmark
    @Group("otherOwners")
    public long readOther(final Stores stores, final Reads reads) {
        return reads.readOthers(stores.written.store().reader());
    }

    @Benchmark
    @Group("otherOwners")
    public void mergeOther(final Stores stores, final Merges merges, final Pace pace) {
        merges.merge(stores.written, pace);
    }

    @Benchmark
    @Group("quietStore")
    @Baseline(
            value = "of a store without writers",
            of = {"readSame", "readOther"})
    public long readQuiet(final Stores stores, final Reads reads) {
        return reads.readWritten(stores.quiet);
    }

    @Benchmark
    @Group("quietStore")
    @Baseline(
            value = "to a store without readers",
            of = {"mergeSame", "mergeOther"})
    public void mergeUnread(final Stores stores, final Merges merges, final Pace pace) {
        merges.merge(stores.written, pace);
    }

    @Benchmark
    @Baseline(
            value = "alone",
            of = {"readSame", "readOther"})
    public long readAlone(final Stores stores, final Reads reads) {
        return reads.readWritten(stores.quiet);
    }

    /** A map of the same names. */
    @State(Scope.Benchmark)
    public static class Map {
        final byte[] value = new byte[Workload.VALUE_LENGTH];
        KeyMap map;
        String[] names;
        String[] writtenNames;

        @Setup(Level.Trial)
        public void setUp(final Stores stores) {
            map = new KeyMap();
            for (final NodeId owner : Workload.owners(2 * stores.owners)) {
                Workload.keys().forEach(key -> map.put(KeyMap.name(owner, key.name()), 1, value));
            }
            names = KeyMap.names(new ReadOrder(Workload.owners(stores.owners), 42));
            writtenNames = KeyMap.names(new ReadOrder(Workload.owners(stores.owners), 7));
        }
    }

    /** A place in the names. */
    @State(Scope.Thread)
    public static class Place {
        private int next;
        private int lastLength;

        int next() {
            next = after(next, lastLength);
            return next;
        }
    }

    @Benchmark
    @Group("mapSame")
    @Baseline(value = "map of records, written to", of = "readSame")
    public byte readMap(final Map map, final Place place) {
        final byte[] value = map.map.find(map.names[place.next()]).value();
        place.lastLength = value.length;
        return value[0];
    }

    @Benchmark
    @Group("mapSame")
    @Baseline(value = "map of records, eight writes", of = "mergeSame")
    public void writeMap(final Map map, final Place place, final Pace pace) {
        for (int key = 0; key < Workload.KEYS; key++) {
            map.map.put(map.writtenNames[place.next()], 1, map.value);
        }
        pace.await();
    }
}

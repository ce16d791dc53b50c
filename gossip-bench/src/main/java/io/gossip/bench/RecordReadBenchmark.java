package io.gossip.bench;

import io.gossip.Gossiper;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.ValueHandle;
import io.gossip.bench.report.Baseline;
import io.gossip.bench.workload.NodePair;
import io.gossip.bench.workload.RecordShape;
import io.gossip.bench.workload.Workload;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Threads;

/**
 * Reads a {@code long} of a peer through a running {@link Gossiper}, by the size of the peer's record. The reads visit all small keys in a
 * random order, and each depends on the value of the previous one, so that the processor cannot overlap them.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class RecordReadBenchmark {
    /** Above the values for which boxing is cached, so that each entry of the map has a box of its own. */
    private static final long VALUE = 1_000;

    /** Two nodes, and a map with the same keys as the record. */
    @State(Scope.Benchmark)
    public static class Nodes {
        @Param({"8", "1000", "10000", "1MB"})
        public String record;

        final Map<String, Long> map = new ConcurrentHashMap<>();
        final Map<NodeId, Map<String, Long>> byOwner = new ConcurrentHashMap<>();
        NodePair pair;
        NodeId owner;
        List<StoreKey<Long>> keys;
        String[] names;

        @Setup(Level.Trial)
        public void setUp() {
            final RecordShape shape = RecordShape.parse(record);
            pair = new NodePair("udp", shape);
            owner = pair.owner().nodeId();
            keys = shape.keys();
            names = keys.stream().map(StoreKey::name).toArray(String[]::new);
            keys.forEach(key -> map.put(key.name(), VALUE));
            byOwner.put(owner, map);
            pair.writeAndAwait(keys, VALUE);
        }

        @TearDown(Level.Trial)
        public void tearDown() {
            pair.close();
        }
    }

    /** The handles of one thread, and its position in the order of the reads. */
    @State(Scope.Thread)
    public static class Reader {
        List<ValueHandle<Long>> handles;
        List<AtomicLong> cells;
        private int[] order;
        private int position;
        private long reads;
        private long sum;

        @Setup(Level.Trial)
        public void setUp(final Nodes nodes) {
            handles = nodes.keys.stream()
                    .map(key -> nodes.pair.reader().handle(nodes.owner, key))
                    .toList();
            cells = nodes.keys.stream().map(key -> new AtomicLong(VALUE)).toList();
            order = Workload.ascending(handles.size());
            Workload.shuffle(order, new SplittableRandom(42));
        }

        int key() {
            return order[position];
        }

        /** Moves to the next key by a step that is computed from the value. */
        long advance(final long value) {
            position += Long.signum(value);
            if (position == order.length) {
                position = 0;
            }
            reads++;
            sum += value;
            return value;
        }

        @TearDown(Level.Trial)
        public void check() {
            BenchmarkChecks.equal(reads * VALUE, sum, "sum");
        }
    }

    /** A node that is not started, with a handle for one of its own keys. */
    @State(Scope.Thread)
    public static class Changing {
        @Param({"8", "1000", "10000", "1MB"})
        public String record;

        Gossiper gossiper;
        StoreKey<Long> key;
        ValueHandle<Long> handle;
        long value;

        @Setup(Level.Trial)
        public void setUp() {
            final RecordShape shape = RecordShape.parse(record);
            gossiper = shape.newOwner("udp");
            key = shape.keys().get(0);
            handle = gossiper.handle(gossiper.nodeId(), key);
        }

        @TearDown(Level.Trial)
        public void tearDown() {
            BenchmarkChecks.equal(value, handle.getLong(0), "value");
            gossiper.close();
        }
    }

    /** The value has not changed since the last read. */
    @Benchmark
    public long handle(final Reader reader) {
        return reader.advance(reader.handles.get(reader.key()).getLong(0));
    }

    @Benchmark
    @Threads(2)
    public long handleTwoThreads(final Reader reader) {
        return handle(reader);
    }

    /** A write and a read of the same key, so that the handle finds a changed value. */
    @Benchmark
    public long writeThenHandle(final Changing own) {
        own.gossiper.updateSelf(own.key, ++own.value);
        return own.handle.getLong(0);
    }

    @Benchmark
    public long value(final Nodes nodes, final Reader reader) {
        final StoreKey<Long> key = nodes.keys.get(reader.key());
        return reader.advance(nodes.pair.reader().value(nodes.owner, key).orElseThrow());
    }

    @Benchmark
    @Baseline(
            value = "ConcurrentHashMap",
            of = {"handle", "value"})
    public long map(final Nodes nodes, final Reader reader) {
        return reader.advance(nodes.map.get(nodes.names[reader.key()]));
    }

    /** Like {@code value}, it looks up the owner and then the key. */
    @Benchmark
    @Baseline(value = "a map for each owner", of = "value")
    public long nestedMap(final Nodes nodes, final Reader reader) {
        return reader.advance(nodes.byOwner.get(nodes.owner).get(nodes.names[reader.key()]));
    }

    /** Like a handle, it has resolved the key in advance. */
    @Benchmark
    @Baseline(value = "AtomicLong", of = "handle")
    public long atomicLong(final Reader reader) {
        return reader.advance(reader.cells.get(reader.key()).get());
    }

    @Benchmark
    @Threads(2)
    @Baseline(value = "ConcurrentHashMap", of = "handleTwoThreads")
    public long mapTwoThreads(final Nodes nodes, final Reader reader) {
        return map(nodes, reader);
    }

    @Benchmark
    @Baseline(value = "ConcurrentHashMap", of = "writeThenHandle")
    public long mapWriteThenRead(final Nodes nodes) {
        nodes.map.put(nodes.names[0], VALUE);
        return nodes.map.get(nodes.names[0]);
    }
}

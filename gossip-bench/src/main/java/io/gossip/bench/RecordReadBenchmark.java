package io.gossip.bench;

import io.gossip.Gossiper;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.ValueHandle;
import io.gossip.bench.report.Baseline;
import io.gossip.bench.workload.NodePair;
import io.gossip.bench.workload.RecordShape;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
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

/** Reads one {@code long} of a peer through a running {@link Gossiper}, by the size of the peer's record. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class RecordReadBenchmark {
    /** Two nodes, and a map with the same keys as the record. */
    @State(Scope.Benchmark)
    public static class Nodes {
        @Param({"8", "1000", "10000", "1MB"})
        public String record;

        final Map<String, Long> map = new ConcurrentHashMap<>();
        NodePair pair;
        NodeId owner;
        StoreKey<Long> key;
        String name;

        @Setup(Level.Trial)
        public void setUp() {
            final RecordShape shape = RecordShape.parse(record);
            pair = new NodePair("udp", shape);
            owner = pair.owner().nodeId();
            key = shape.keys().get(0);
            name = key.name();
            shape.keys().forEach(each -> map.put(each.name(), 1L));
        }

        @TearDown(Level.Trial)
        public void tearDown() {
            pair.close();
        }
    }

    /** The handle of one thread. */
    @State(Scope.Thread)
    public static class Reader {
        ValueHandle<Long> handle;

        @Setup(Level.Trial)
        public void setUp(final Nodes nodes) {
            handle = nodes.pair.reader().handle(nodes.owner, nodes.key);
            BenchmarkChecks.equal(1, handle.getLong(0), "value");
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
        return reader.handle.getLong(0);
    }

    @Benchmark
    @Threads(2)
    public long handleTwoThreads(final Reader reader) {
        return reader.handle.getLong(0);
    }

    /** A write and a read. Less {@link RecordWriteBenchmark#sameKey}, this is the cost of reading a value that has changed. */
    @Benchmark
    public long writeThenHandle(final Changing own) {
        own.gossiper.updateSelf(own.key, ++own.value);
        return own.handle.getLong(0);
    }

    @Benchmark
    public long value(final Nodes nodes) {
        return nodes.pair.reader().value(nodes.owner, nodes.key).orElseThrow();
    }

    @Benchmark
    @Baseline("ConcurrentHashMap")
    public long map(final Nodes nodes) {
        return nodes.map.get(nodes.name);
    }
}

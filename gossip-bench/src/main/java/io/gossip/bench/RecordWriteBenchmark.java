package io.gossip.bench;

import io.gossip.Gossiper;
import io.gossip.StoreKey;
import io.gossip.bench.baseline.OverlayRecord;
import io.gossip.bench.baseline.PagedRecord;
import io.gossip.bench.report.Baseline;
import io.gossip.bench.report.GarbageFree;
import io.gossip.bench.workload.NodePair;
import io.gossip.bench.workload.RecordShape;
import java.util.List;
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
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.ThreadParams;

/**
 * Overwrites one {@code long} through a running {@link Gossiper}, by the size of the record. Compactions are included. The node
 * replicates to a peer in the same process, so both protocol threads compete with the writer for cores and cache lines.
 * {@link PropagationBenchmark#writeAfterPause} measures a write that has to wake the node.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class RecordWriteBenchmark {
    /** Above the initial values, and above those for which boxing is cached. */
    private static final long FIRST_VALUE = 1_000;

    /** A running node and one that is not started, and the baselines with the same keys. */
    @State(Scope.Benchmark)
    public static class Node {
        @Param({"8", "1000", "10000", "1MB"})
        public String record;

        /** If false, all variants write to the node that is not started. */
        @Param("true")
        public boolean running;

        final Map<String, Long> map = new ConcurrentHashMap<>();
        NodePair pair;
        Gossiper gossiper;
        Gossiper notStarted;
        List<StoreKey<Long>> keys;
        PagedRecord paged;
        OverlayRecord overlay;

        @Setup(Level.Trial)
        public void setUp() {
            final RecordShape shape = RecordShape.parse(record);
            notStarted = shape.newOwner("udp");
            pair = running ? new NodePair("udp", shape) : null;
            gossiper = running ? pair.owner() : notStarted;
            keys = shape.keys();
            keys.forEach(key -> map.put(key.name(), 1L));
            final List<String> names = keys.stream().map(StoreKey::name).toList();
            paged = new PagedRecord(names);
            overlay = new OverlayRecord(names);
            for (final String name : names) {
                BenchmarkChecks.equal(1, paged.get(name), "value");
                BenchmarkChecks.equal(1, overlay.get(name), "value");
            }
        }

        @TearDown(Level.Trial)
        public void tearDown(final BenchmarkParams params) {
            if (params.getBenchmark().matches(".*\\.(sameKey|anyKey|twoThreads|notStarted)")) {
                final Gossiper written = params.getBenchmark().endsWith("notStarted") ? notStarted : gossiper;
                final long value = written.value(written.nodeId(), keys.get(0)).orElseThrow();
                BenchmarkChecks.equal(FIRST_VALUE, Math.min(FIRST_VALUE, value), "value after the overwrites");
            }
            if (running) {
                pair.awaitReplicated(keys.get(0));
                pair.close();
            }
            notStarted.close();
        }
    }

    /** The next key and value of one thread. */
    @State(Scope.Thread)
    public static class Writer {
        long value = FIRST_VALUE;
        private int index;

        /** Threads that began at the same key would contend for the same entries of the baselines. */
        @Setup(Level.Trial)
        public void setUp(final Node node, final ThreadParams thread) {
            index = node.keys.size() * thread.getThreadIndex() / thread.getThreadCount();
        }

        /** The first thread begins with the key that {@link Node#tearDown} checks, because it may make only one call. */
        StoreKey<Long> nextKey(final Node node) {
            final StoreKey<Long> key = node.keys.get(index);
            index = index + 1 == node.keys.size() ? 0 : index + 1;
            return key;
        }
    }

    @Benchmark
    public void sameKey(final Node node, final Writer writer) {
        node.gossiper.updateSelf(node.keys.get(0), writer.value++);
    }

    /** Writes all keys in a random order, so a large record does not stay in the cache. */
    @Benchmark
    public void anyKey(final Node node, final Writer writer) {
        node.gossiper.updateSelf(writer.nextKey(node), writer.value++);
    }

    /** Only this variant is checked for garbage, because JMH counts all threads, and replicating a large delta allocates. */
    @Benchmark
    @GarbageFree
    public void notStarted(final Node node, final Writer writer) {
        node.notStarted.updateSelf(writer.nextKey(node), writer.value++);
    }

    @Benchmark
    @Threads(2)
    public void twoThreads(final Node node, final Writer writer) {
        anyKey(node, writer);
    }

    @Benchmark
    @Baseline(value = "ConcurrentHashMap", of = "sameKey")
    public Long mapSameKey(final Node node, final Writer writer) {
        return node.map.put(node.keys.get(0).name(), writer.value++);
    }

    @Benchmark
    @Baseline(
            value = "ConcurrentHashMap",
            of = {"anyKey", "notStarted"})
    public Long mapAnyKey(final Node node, final Writer writer) {
        return node.map.put(writer.nextKey(node).name(), writer.value++);
    }

    @Benchmark
    @Threads(2)
    @Baseline(value = "ConcurrentHashMap", of = "twoThreads")
    public Long mapTwoThreads(final Node node, final Writer writer) {
        return mapAnyKey(node, writer);
    }

    @Benchmark
    @Baseline(value = "lock-free paged index", of = "anyKey")
    public void pagedAnyKey(final Node node, final Writer writer) {
        node.paged.put(writer.nextKey(node).name(), writer.value++);
    }

    @Benchmark
    @Threads(2)
    @Baseline(value = "lock-free paged index", of = "twoThreads")
    public void pagedTwoThreads(final Node node, final Writer writer) {
        pagedAnyKey(node, writer);
    }

    @Benchmark
    @Baseline(value = "lock-free overlay", of = "anyKey")
    public void overlayAnyKey(final Node node, final Writer writer) {
        node.overlay.put(writer.nextKey(node).name(), writer.value++);
    }

    @Benchmark
    @Threads(2)
    @Baseline(value = "lock-free overlay", of = "twoThreads")
    public void overlayTwoThreads(final Node node, final Writer writer) {
        overlayAnyKey(node, writer);
    }
}

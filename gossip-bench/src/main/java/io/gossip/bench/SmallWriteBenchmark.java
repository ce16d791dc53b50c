package io.gossip.bench;

import io.gossip.Gossiper;
import io.gossip.StoreKey;
import io.gossip.bench.report.Baseline;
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

/**
 * Writes small values of several types through a running {@link Gossiper} that replicates to a peer in the same process. The keys
 * are visited in a random order. The baselines store a boxed number or a reference, and neither encode nor copy.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@State(Scope.Thread)
public class SmallWriteBenchmark {
    private static final StoreKey<Long> FIRST = StoreKey.int64("first");
    private static final StoreKey<Long> SECOND = StoreKey.int64("second");

    @Param({"1000", "100000"})
    public String record;

    private final Map<String, Object> map = new ConcurrentHashMap<>();
    private final byte[] array = new byte[64];
    private final String text = "x".repeat(32);
    private NodePair pair;
    private Gossiper node;
    private List<StoreKey<Long>> longKeys;
    private List<StoreKey<byte[]>> arrayKeys;
    private List<StoreKey<String>> textKeys;
    private long initialVersion;
    private int index;

    @Setup(Level.Trial)
    public void setUp() {
        final RecordShape shape = RecordShape.parse(record);
        pair = new NodePair("udp", shape);
        node = pair.owner();
        // The keys of the batch take the place of two others, because the limit is the size of the record.
        final List<StoreKey<Long>> keys = shape.keys();
        node.updateSelf(batch ->
                batch.remove(keys.get(0)).remove(keys.get(1)).put(FIRST, 0L).put(SECOND, 0L));
        longKeys = List.copyOf(keys.subList(2, keys.size()));
        arrayKeys = longKeys.stream().map(key -> StoreKey.bytes(key.name())).toList();
        textKeys = longKeys.stream().map(key -> StoreKey.utf8(key.name())).toList();
        longKeys.forEach(key -> map.put(key.name(), text));
        initialVersion = version();
    }

    @TearDown(Level.Trial)
    public void tearDown() {
        final boolean isWritten =
                version() > initialVersion || map.values().stream().anyMatch(value -> !value.equals(text));
        BenchmarkChecks.equal(1, isWritten ? 1 : 0, "whether anything was written");
        pair.writeAndAwait(List.of(FIRST), -1);
        pair.close();
    }

    private long version() {
        return node.localNodeInfo(node.nodeId()).version();
    }

    private int next() {
        index = index + 1 == longKeys.size() ? 0 : index + 1;
        return index;
    }

    @Benchmark
    public void int64() {
        node.updateSelf(longKeys.get(next()), index);
    }

    @Benchmark
    public void bytes64() {
        node.updateSelf(arrayKeys.get(next()), array);
    }

    @Benchmark
    public void text32() {
        node.updateSelf(textKeys.get(next()), text);
    }

    @Benchmark
    public void batchOfTwo() {
        node.updateSelf(batch -> batch.putLong(FIRST, 9_999).putLong(SECOND, 10_001));
    }

    @Benchmark
    @Baseline(
            value = "ConcurrentHashMap",
            of = {"bytes64", "text32", "batchOfTwo"})
    public Object map() {
        return map.put(longKeys.get(next()).name(), array);
    }

    @Benchmark
    @Baseline(value = "ConcurrentHashMap", of = "int64")
    public Object mapInt64() {
        return map.put(longKeys.get(next()).name(), (long) index);
    }
}

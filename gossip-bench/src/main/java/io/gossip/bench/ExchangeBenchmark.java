package io.gossip.bench;

import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.bench.report.Baseline;
import io.gossip.bench.report.GarbageFree;
import io.gossip.bench.workload.Workload;
import io.gossip.spi.NioBuffer;
import io.gossip.store.DeltaExchange;
import io.gossip.store.MergeOutcome;
import io.gossip.store.OwnerStore;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** Measures a round trip of a {@link DeltaExchange} on one thread: a write, a digest, a delta and its merge, in a record of 100 keys. */
@GarbageFree
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@State(Scope.Thread)
public class ExchangeBenchmark {
    private static final int KEYS = 100;

    @Param({"8", "2000"})
    public int valueLength;

    private final List<StoreKey<byte[]>> keys = IntStream.range(0, KEYS)
            .mapToObj(i -> StoreKey.bytes(Workload.keyName(i)))
            .toList();
    private final OwnerStore owner = open("owner");
    private final OwnerStore reader = open("reader");
    private final DeltaExchange atOwner =
            new DeltaExchange(owner, reader.reader().selfId());
    private final DeltaExchange atReader =
            new DeltaExchange(reader, owner.reader().selfId());
    private final NioBuffer channel = NioBuffer.allocateDirect(1 << 17);
    private final NioBuffer value = NioBuffer.allocate(1 << 16);
    private final Map<StoreKey<byte[]>, byte[]> ownerMap = new ConcurrentHashMap<>();
    private final Map<StoreKey<byte[]>, byte[]> readerMap = new ConcurrentHashMap<>();
    private int next;

    private static OwnerStore open(final String id) {
        return OwnerStore.create(NodeId.of(id), Workload.LIFE, Workload.HASH, StoreLimits.defaults(), 7);
    }

    private StoreKey<byte[]> nextKey() {
        next = (next + 1) % KEYS;
        return keys.get(next);
    }

    @Benchmark
    public void roundTrip() {
        owner.self().putBytes(nextKey(), value, 0, valueLength);
        final int digestLength = atReader.writeDigest(channel, 0);
        final int deltaLength = atOwner.writeDelta(channel, 0, digestLength, channel, 0, channel.capacity());
        final MergeOutcome outcome = atReader.merge(channel, 0, deltaLength);
        if (outcome != MergeOutcome.PUBLISHED) {
            throw new IllegalStateException("a delta was not published, outcome=" + outcome);
        }
    }

    /** Copies the value from one map to another through the same buffer, without versions, a digest or a checksum. */
    @Benchmark
    @Baseline(value = "copy between two maps", of = "roundTrip")
    public void maps() {
        final StoreKey<byte[]> key = nextKey();
        final byte[] written = Arrays.copyOf(value.byteArray(), valueLength);
        ownerMap.put(key, written);
        channel.putBytes(0, written);
        final byte[] received = new byte[valueLength];
        channel.getBytes(0, received);
        readerMap.put(key, received);
    }
}

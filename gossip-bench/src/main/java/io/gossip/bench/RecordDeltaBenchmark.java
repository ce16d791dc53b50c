package io.gossip.bench;

import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.bench.baseline.PlainCopy;
import io.gossip.bench.report.Baseline;
import io.gossip.bench.report.GarbageFree;
import io.gossip.bench.workload.DeltaCutter;
import io.gossip.bench.workload.IgnoringHandler;
import io.gossip.bench.workload.PacketQueue;
import io.gossip.bench.workload.PacketReader;
import io.gossip.bench.workload.RecordShape;
import io.gossip.bench.workload.Workload;
import io.gossip.core.wire.PacketEncoder;
import io.gossip.core.wire.PacketOrigin;
import io.gossip.spi.Lane;
import io.gossip.spi.NioBuffer;
import io.gossip.store.ChunkBuffer;
import io.gossip.store.ChunkSink;
import io.gossip.store.ChunkSource;
import io.gossip.store.EntryKind;
import io.gossip.store.MergeOutcome;
import io.gossip.store.OwnerDigest;
import io.gossip.store.OwnerStore;
import io.gossip.store.Replica;
import java.util.List;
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
import org.openjdk.jmh.annotations.TearDown;

/**
 * Merges and encodes a delta of one entry, by the size of the record. Each delta overwrites one value of 64 bytes; the keys
 * come in a random order. Merging is measured from the first byte of the packet to the publish, compactions included. As in
 * {@link MergeBenchmark}, the packets of an invocation are made outside the measured time.
 */
@GarbageFree
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@OperationsPerInvocation(RecordDeltaBenchmark.DELTAS)
public class RecordDeltaBenchmark {
    static final int DELTAS = 1 << 10;

    private static final NodeId OWNER = NodeId.of("owner");
    private static final long OWNER_HASH = Workload.HASH.of(OWNER);
    private static final NodeAddress SENDER = new NodeAddress("127.0.0.1", 7_946);

    /** A replica that holds the record of one owner, and the packets that the owner sends next. */
    @State(Scope.Thread)
    public abstract static class Replicated {
        @Param({"8", "1000", "10000", "1MB"})
        public String record;

        final PacketQueue packets = new PacketQueue(SENDER, DELTAS * PacketQueue.PACKET_LENGTH, DELTAS);
        final PacketReader reader = new PacketReader(new Merging());
        Replica replica;
        long version;

        private final PacketEncoder encoder =
                new PacketEncoder(Workload.HASH.clusterHash(), 1, PacketQueue.PACKET_LENGTH);
        private final NioBuffer entry = NioBuffer.allocate(Workload.KEY_LENGTH + Workload.VALUE_LENGTH);
        private List<StoreKey<Long>> keys;

        final void load() {
            final RecordShape shape = RecordShape.parse(record);
            keys = shape.keys();
            final OwnerStore owner = OwnerStore.create(OWNER, Workload.LIFE, Workload.HASH, shape.limits(), 7);
            owner.self().batch(batch -> {
                shape.large().forEach(key -> batch.put(key, new byte[RecordShape.LARGE_VALUE_LENGTH]));
                for (int i = 0; i < shape.smallKeys(); i++) {
                    batch.put(StoreKey.bytes(Workload.keyName(i)), new byte[Workload.VALUE_LENGTH]);
                }
            });
            version = owner.self().version();
            final ChunkBuffer whole = ChunkBuffer.unlimited();
            owner.replica().cut(new OwnerDigest().setNothing(OWNER_HASH), whole);
            replica = OwnerStore.create(NodeId.of("peer"), Workload.LIFE, Workload.HASH, shape.limits(), 7)
                    .replica();
            replica.hold(OWNER);
            merge(whole);
        }

        final void makePackets() {
            packets.clear();
            for (int i = 0; i < DELTAS; i++) {
                keys.get((int) (version % keys.size())).putUtf8(entry, 0);
                encoder.begin(PacketQueue.PACKET_LENGTH);
                final ChunkSink sink = encoder.chunkSink();
                sink.tryBegin(OWNER_HASH, Workload.LIFE.counter(), Workload.LIFE.nonce(), version, version + 1, 0, 0);
                version++;
                sink.tryAdd(
                        version,
                        EntryKind.SET,
                        entry,
                        0,
                        Workload.KEY_LENGTH,
                        entry,
                        Workload.KEY_LENGTH,
                        Workload.VALUE_LENGTH);
                sink.end(version);
                packets.send(Lane.BEST_EFFORT, SENDER, encoder.buffer(), 0, encoder.end());
            }
        }

        private void merge(final ChunkSource chunk) {
            final MergeOutcome outcome = replica.merge(chunk);
            if (outcome != MergeOutcome.PUBLISHED) {
                throw new IllegalStateException("a delta was not published, outcome=" + outcome);
            }
        }

        private final class Merging extends IgnoringHandler {
            @Override
            public void onChunk(final PacketOrigin from, final ChunkSource chunk) {
                merge(chunk);
            }
        }
    }

    /** Has new packets for each invocation. */
    public static class Receiver extends Replicated {
        private final OwnerDigest visible = new OwnerDigest();

        @Setup(Level.Trial)
        public void setUp() {
            load();
        }

        @Setup(Level.Invocation)
        public void next() {
            makePackets();
        }

        @TearDown(Level.Invocation)
        public void check() {
            replica.visible(OWNER_HASH, visible);
            BenchmarkChecks.equal(version, visible.frontier(), "version");
        }
    }

    /** Has merged some deltas, so that the record is not freshly compacted. */
    public static class Sender extends Replicated {
        DeltaCutter cutter;
        /** One packet for each delta, as they are merged. */
        PlainCopy bytes;
        /** Many deltas in each packet, as they are encoded. */
        PlainCopy cutBytes;

        @Setup(Level.Trial)
        public void setUp() {
            load();
            makePackets();
            reader.read(packets);
            cutter = new DeltaCutter(replica);
            bytes = new PlainCopy(packets);
            final PacketQueue cutPackets = new PacketQueue(SENDER, packets.capacity(), DELTAS);
            cutWith(new DeltaCutter(replica, cutPackets));
            cutBytes = new PlainCopy(cutPackets);
        }

        final long cutWith(final DeltaCutter deltas) {
            deltas.begin();
            for (int i = 0; i < DELTAS; i++) {
                deltas.cut(OWNER_HASH, version - 1);
            }
            return deltas.end();
        }
    }

    @Benchmark
    public void merge(final Receiver receiver) {
        receiver.reader.read(receiver.packets);
    }

    /** Encodes the last write for a peer that has all the others. */
    @Benchmark
    public long cut(final Sender sender) {
        return sender.cutWith(sender.cutter);
    }

    @Benchmark
    @Baseline(value = "checksum of the packets", of = "merge")
    public long checksum(final Sender sender) {
        return sender.bytes.checksum();
    }

    @Benchmark
    @Baseline(value = "checksum of the packets", of = "cut")
    public long checksumCut(final Sender sender) {
        return sender.cutBytes.checksum();
    }
}

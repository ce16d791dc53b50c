package io.gossip.bench;

import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.bench.baseline.OwnerMaps;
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
import java.util.SplittableRandom;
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
 * Merges and encodes the delta of an ordinary write, by the size of the record. Each delta overwrites random keys of a random owner, and
 * scores are per delta. Merging is measured from the first byte of the packet to the publish, compactions included. As in
 * {@link MergeBenchmark}, the packets of an invocation are made outside the measured time.
 */
@GarbageFree
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@OperationsPerInvocation(RecordDeltaBenchmark.DELTAS)
public class RecordDeltaBenchmark {
    static final int DELTAS = 1 << 10;

    private static final NodeAddress SENDER = new NodeAddress("127.0.0.1", 7_946);

    /** The owners, and the packets that they send next. */
    @State(Scope.Thread)
    public abstract static class Writers {
        @Param({"8", "1000", "10000", "1MB"})
        public String record;

        /** The number of owners, each of which has such a record. */
        @Param("1")
        public int writers;

        /** The length of a value. JMH applies a parameter to all benchmarks by name, and {@code valueLength} may exceed a packet. */
        @Param("64")
        public int writeLength;

        /** The number of entries in a delta. */
        @Param("1")
        public int entries;

        /** How many of those entries have versions that the receiver knows, as when a broadcast repeats recent writes. */
        @Param("0")
        public int repeated;

        final PacketQueue packets = new PacketQueue(SENDER, DELTAS * PacketQueue.PACKET_LENGTH, DELTAS);
        PacketReader reader;
        long[] hashes;
        long[] versions;

        private final PacketEncoder encoder =
                new PacketEncoder(Workload.HASH.clusterHash(), 1, PacketQueue.PACKET_LENGTH);
        private final SplittableRandom random = new SplittableRandom(42);
        private NioBuffer entry;
        private List<StoreKey<Long>> keys;

        /** Passes the whole record of each owner to the handler that will receive the deltas. */
        final void load(final IgnoringHandler handler) {
            final RecordShape shape = RecordShape.parse(record);
            keys = shape.keys();
            if (writers < 1 || repeated < 0 || entries <= repeated || entries > keys.size()) {
                throw new IllegalArgumentException("there are no such deltas, writers=" + writers + " entries="
                        + entries + " repeated=" + repeated + "; use at least one writer, and 1 to " + keys.size()
                        + " entries, of which one is new");
            }
            entry = NioBuffer.allocate(Workload.KEY_LENGTH + writeLength);
            reader = new PacketReader(handler);
            hashes = Workload.hashes(Workload.owners(writers));
            versions = new long[writers];
            final int count = shape.largeKeys() + shape.smallKeys();
            for (int owner = 0; owner < writers; owner++) {
                final ChunkBuffer whole = ChunkBuffer.unlimited()
                        .begin(hashes[owner], Workload.LIFE.counter(), Workload.LIFE.nonce(), 0, count, 0, 0);
                for (final StoreKey<?> key : shape.large()) {
                    whole.set(++versions[owner], key.name(), new byte[RecordShape.LARGE_VALUE_LENGTH]);
                }
                for (final StoreKey<?> key : keys) {
                    whole.set(++versions[owner], key.name(), new byte[writeLength]);
                }
                whole.end(count);
                handler.onChunk(null, whole);
            }
        }

        final void makePackets() {
            packets.clear();
            for (int i = 0; i < DELTAS; i++) {
                encoder.begin(PacketQueue.PACKET_LENGTH);
                writeDelta(random.nextInt(writers), encoder.chunkSink());
                packets.send(Lane.BEST_EFFORT, SENDER, encoder.buffer(), 0, encoder.end());
            }
        }

        /** Each entry takes its key from another part of the list, so that no key occurs twice. */
        private void writeDelta(final int owner, final ChunkSink sink) {
            versions[owner] -= repeated;
            final long from = versions[owner];
            final int part = keys.size() / entries;
            sink.tryBegin(hashes[owner], Workload.LIFE.counter(), Workload.LIFE.nonce(), from, from + entries, 0, 0);
            for (int i = 0; i < entries; i++) {
                final StoreKey<?> key = keys.get(i * part + random.nextInt(part));
                key.putUtf8(entry, 0);
                if (!sink.tryAdd(++versions[owner], EntryKind.SET, entry, 0, key.length(), entry, 0, writeLength)) {
                    throw new IllegalArgumentException("a delta does not fit into a packet, entries=" + entries
                            + " writeLength=" + writeLength + "; lower one of them");
                }
            }
            sink.end(versions[owner]);
        }
    }

    /** A store that holds the records of the owners. */
    public abstract static class Replicated extends Writers {
        Replica replica;

        final void loadStore() {
            final StoreLimits limits = RecordShape.parse(record).limits().withMaxOwners(writers + 1);
            replica = OwnerStore.create(NodeId.of("peer"), Workload.LIFE, Workload.HASH, limits, 7)
                    .replica();
            List.of(Workload.owners(writers)).forEach(replica::hold);
            load(new IgnoringHandler() {
                @Override
                public void onChunk(final PacketOrigin from, final ChunkSource chunk) {
                    final MergeOutcome outcome = replica.merge(chunk);
                    if (outcome != MergeOutcome.PUBLISHED) {
                        throw new IllegalStateException("a delta was not published, outcome=" + outcome);
                    }
                }
            });
        }
    }

    /** Has new packets for each invocation. */
    public static class Receiver extends Replicated {
        private final OwnerDigest visible = new OwnerDigest();

        @Setup(Level.Trial)
        public void setUp() {
            loadStore();
        }

        @Setup(Level.Invocation)
        public void next() {
            makePackets();
        }

        @TearDown(Level.Invocation)
        public void check() {
            replica.visible(hashes[0], visible);
            BenchmarkChecks.equal(versions[0], visible.frontier(), "version");
        }
    }

    /** The same for the baseline. */
    public static class MapReceiver extends Writers {
        private OwnerMaps maps;

        @Setup(Level.Trial)
        public void setUp() {
            maps = new OwnerMaps(Workload.hashes(Workload.owners(writers)));
            load(maps);
        }

        @Setup(Level.Invocation)
        public void next() {
            makePackets();
        }

        @TearDown(Level.Invocation)
        public void check() {
            BenchmarkChecks.equal(versions[0], maps.version(hashes[0]), "version");
        }
    }

    /** Has merged some deltas, so that the records are not freshly compacted. */
    public static class Sender extends Replicated {
        DeltaCutter cutter;
        /** One packet for each delta, as they are merged. */
        PlainCopy bytes;
        /** Many deltas in each packet, as they are encoded. */
        PlainCopy cutBytes;

        @Setup(Level.Trial)
        public void setUp() {
            loadStore();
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
                deltas.cut(hashes[0], versions[0] - entries);
            }
            return deltas.end();
        }
    }

    @Benchmark
    public void merge(final Receiver receiver) {
        receiver.reader.read(receiver.packets);
    }

    @Benchmark
    @Baseline(value = "map for each owner", of = "merge")
    public void map(final MapReceiver receiver) {
        receiver.reader.read(receiver.packets);
    }

    /** Encodes the last delta of one owner for a peer that has all the others. */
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

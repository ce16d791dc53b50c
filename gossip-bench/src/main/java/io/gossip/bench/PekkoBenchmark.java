package io.gossip.bench;

import io.gossip.bench.baseline.PekkoMaps;
import io.gossip.bench.report.Baseline;
import io.gossip.bench.report.GarbageFree;
import io.gossip.bench.workload.Workload;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * Merges the delta of one write from its bytes: in the store, in a map, and in Pekko Distributed Data. Each delta overwrites one of the
 * eight values of a random owner. Pekko's time is a lower bound, because it omits the replicator's envelope and actor, and a checksum.
 */
@GarbageFree
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@OperationsPerInvocation(RecordDeltaBenchmark.DELTAS)
public class PekkoBenchmark {
    private static final int OWNERS = 64;

    /** Pekko runs far more code, which the usual warm-up does not get compiled. */
    private static final int EXTRA_WARM_UP_INVOCATIONS = 500;

    private static void configure(final RecordDeltaBenchmark.Writers writers) {
        writers.record = Integer.toString(Workload.KEYS);
        writers.writers = OWNERS;
        writers.writeLength = Workload.VALUE_LENGTH;
        writers.entries = 1;
    }

    /** The store and its packets. */
    @State(Scope.Thread)
    public static class Store {
        final RecordDeltaBenchmark.Receiver receiver = new RecordDeltaBenchmark.Receiver();

        @Setup(Level.Trial)
        public void setUp() {
            configure(receiver);
            receiver.setUp();
        }

        @Setup(Level.Invocation)
        public void next() {
            receiver.next();
        }

        @TearDown(Level.Invocation)
        public void check() {
            receiver.check();
        }
    }

    /** The maps and their packets. */
    @State(Scope.Thread)
    public static class Maps {
        final RecordDeltaBenchmark.MapReceiver receiver = new RecordDeltaBenchmark.MapReceiver();

        @Setup(Level.Trial)
        public void setUp() {
            configure(receiver);
            receiver.setUp();
        }

        @Setup(Level.Invocation)
        public void next() {
            receiver.next();
        }

        @TearDown(Level.Invocation)
        public void check() {
            receiver.check();
        }
    }

    /** Pekko's maps and their deltas. */
    @State(Scope.Thread)
    public static class Pekko {
        PekkoMaps maps;

        @Setup(Level.Trial)
        public void setUp(final BenchmarkParams params) {
            try {
                maps = new PekkoMaps(OWNERS, RecordDeltaBenchmark.DELTAS);
            } catch (final NoClassDefFoundError e) {
                throw new IllegalStateException(
                        "Pekko's jars are missing, class=" + e.getMessage()
                                + "; copy the folder gossip-bench/target/peers of a build beside benchmarks.jar",
                        e);
            }
            final int rounds = params.getWarmup().getCount() == 0 ? 1 : EXTRA_WARM_UP_INVOCATIONS;
            for (int i = 0; i < rounds; i++) {
                BenchmarkChecks.equal(0, maps.countWrongValues(), "wrong values");
            }
        }

        @TearDown(Level.Trial)
        public void tearDown() {
            maps.close();
        }
    }

    @Benchmark
    public void store(final Store store) {
        store.receiver.reader.read(store.receiver.packets);
    }

    @Benchmark
    @Baseline("map for each owner")
    public void map(final Maps maps) {
        maps.receiver.reader.read(maps.receiver.packets);
    }

    @Benchmark
    @Baseline("Pekko's LWWMap")
    public Object pekko(final Pekko pekko) {
        return pekko.maps.merge();
    }
}

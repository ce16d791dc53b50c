package io.gossip.bench;

import io.gossip.StoreKey;
import io.gossip.ValueHandle;
import io.gossip.bench.baseline.DatagramHandOff;
import io.gossip.bench.report.Baseline;
import io.gossip.bench.workload.NodePair;
import io.gossip.bench.workload.RecordShape;
import java.io.IOException;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.runner.IterationType;

/**
 * Measures the time from {@code updateSelf} on one running node until the value can be read on another, over the loopback
 * interface with default settings. The score is the mean; each fork prints the percentiles of its HdrHistogram.
 *
 * <p>One write is in flight at a time, and a pause precedes each. The figures are therefore the latency of a lightly loaded
 * cluster, including the time to wake both protocol threads. The measuring thread yields while it polls.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(jvmArgsAppend = "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED")
public class PropagationBenchmark {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    /** The two nodes and the latencies between them. */
    @State(Scope.Thread)
    public static class Nodes {
        @Param({"udp", "aeron"})
        public String transport;

        @Param({"8", "10000"})
        public String record;

        @Param("1000")
        public int pauseMicros;

        final Histogram latencies = new Histogram(2 * TIMEOUT_NS, 3);
        NodePair pair;
        StoreKey<Long> key;
        ValueHandle<Long> handle;
        long value = 1;
        boolean isMeasured;

        @Setup(Level.Trial)
        public void setUp() {
            final RecordShape shape = RecordShape.parse(record);
            pair = new NodePair(transport, shape);
            key = shape.keys().get(0);
            handle = pair.reader().handle(pair.owner().nodeId(), key);
        }

        @Setup(Level.Iteration)
        public void beginIteration(final IterationParams iteration) {
            isMeasured = iteration.getType() == IterationType.MEASUREMENT;
        }

        @Setup(Level.Invocation)
        public void pause() {
            LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(pauseMicros));
        }

        @TearDown(Level.Trial)
        public void tearDown() {
            pair.close();
            System.out.printf(
                    Locale.ROOT,
                    "%n%s, record %s, %d writes, microseconds: p50 %.0f, p90 %.0f, p99 %.0f, p99.9 %.0f, max %.0f%n",
                    transport,
                    record,
                    latencies.getTotalCount(),
                    micros(50),
                    micros(90),
                    micros(99),
                    micros(99.9),
                    micros(100));
        }

        private double micros(final double percentile) {
            return latencies.getValueAtPercentile(percentile) / 1e3;
        }
    }

    /** Two plain sockets, with the same pause before each datagram. */
    @State(Scope.Thread)
    public static class Sockets {
        // The report compares only runs with the same parameters.
        @Param({"udp", "aeron"})
        public String transport;

        @Param({"8", "10000"})
        public String record;

        @Param("1000")
        public int pauseMicros;

        DatagramHandOff handOff;
        long value;

        @Setup(Level.Trial)
        public void setUp() throws IOException {
            handOff = new DatagramHandOff();
        }

        @Setup(Level.Invocation)
        public void pause() {
            LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(pauseMicros));
        }

        @TearDown(Level.Trial)
        public void tearDown() throws IOException {
            handOff.close();
        }
    }

    @Benchmark
    public void writeUntilReadable(final Nodes nodes) {
        final long startNs = System.nanoTime();
        nodes.pair.owner().updateSelf(nodes.key, ++nodes.value);
        while (nodes.handle.getLong(0) != nodes.value) {
            yieldOrFail(startNs);
        }
        if (nodes.isMeasured) {
            nodes.latencies.recordValue(System.nanoTime() - startNs);
        }
    }

    @Benchmark
    @Baseline("one datagram")
    public void datagram(final Sockets sockets) throws IOException {
        final long startNs = System.nanoTime();
        sockets.handOff.send(++sockets.value);
        while (sockets.handOff.received() != sockets.value) {
            yieldOrFail(startNs);
        }
    }

    @SuppressWarnings("ThreadPriorityCheck") // spinning would keep a core from the protocol threads
    private static void yieldOrFail(final long startNs) {
        if (System.nanoTime() - startNs > TIMEOUT_NS) {
            throw new IllegalStateException("a write did not arrive, timeoutNs=" + TIMEOUT_NS);
        }
        Thread.yield();
    }
}

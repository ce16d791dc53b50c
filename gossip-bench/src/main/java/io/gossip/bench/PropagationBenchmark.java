package io.gossip.bench;

import io.gossip.StoreKey;
import io.gossip.ValueHandle;
import io.gossip.bench.baseline.DatagramHandOff;
import io.gossip.bench.report.Baseline;
import io.gossip.bench.report.JitWarmUp;
import io.gossip.bench.workload.NodePair;
import io.gossip.bench.workload.RecordShape;
import java.io.IOException;
import java.time.Duration;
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
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.runner.IterationType;

/**
 * Measures the time from {@code updateSelf} on one running node until the value can be read on another, over the loopback
 * interface with default settings. The score is the mean; each fork prints the percentiles of its HdrHistogram.
 *
 * <p>One write is in flight at a time, and a pause precedes each. The figures therefore include the time to wake both
 * protocol threads. The measuring thread yields while it polls.
 *
 * <p>With pauses, JMH's warm-up has too few writes for the optimizing compiler. Writes without a pause therefore precede it.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(jvmArgsAppend = "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED")
public class PropagationBenchmark {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final Duration WARM_UP_LIMIT = Duration.ofSeconds(15);

    /** A way to pass a number to a reader, and its latencies. The baseline has all parameters too, because the report pairs runs by them. */
    @State(Scope.Thread)
    public abstract static class Link {
        @Param({"udp", "aeron"})
        public String transport;

        @Param({"8", "10000"})
        public String record;

        @Param("1000")
        public int pauseMicros;

        private final Histogram latencies = new Histogram(2 * TIMEOUT_NS, 3);
        private long value = 1;
        private long writtenNs;
        private boolean isMeasured;

        abstract void open() throws IOException;

        abstract void write(long next);

        abstract long read();

        abstract void close() throws IOException;

        @Setup(Level.Trial)
        public void setUp(final BenchmarkParams run) throws IOException {
            open();
            JitWarmUp.run(
                    this::writeAndAwait,
                    JitWarmUp::compilationMs,
                    run.getWarmup().getCount() == 0 ? Duration.ZERO : WARM_UP_LIMIT);
        }

        @Setup(Level.Iteration)
        public void beginIteration(final IterationParams iteration) {
            isMeasured = iteration.getType() == IterationType.MEASUREMENT;
        }

        @Setup(Level.Invocation)
        public void pause() {
            await();
            LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(pauseMicros));
        }

        final void writeNext() {
            writtenNs = System.nanoTime();
            write(++value);
        }

        final void writeAndAwait() {
            writeNext();
            await();
        }

        private void await() {
            while (read() != value) {
                yieldOrFail(writtenNs);
            }
        }

        final void recordLatency() {
            if (isMeasured) {
                latencies.recordValue(System.nanoTime() - writtenNs);
            }
        }

        @TearDown(Level.Trial)
        public void tearDown(final BenchmarkParams run) throws IOException {
            close();
            System.out.printf(
                    Locale.ROOT,
                    "%n%s, %s, record %s, %d writes, microseconds: p50 %.1f, p90 %.1f, p99 %.0f, p99.9 %.0f, max %.0f%n",
                    run.getBenchmark().substring(run.getBenchmark().lastIndexOf('.') + 1),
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

    /** Two running nodes. */
    public static class Nodes extends Link {
        private NodePair pair;
        private StoreKey<Long> key;
        private ValueHandle<Long> handle;

        @Override
        void open() {
            final RecordShape shape = RecordShape.parse(record);
            pair = new NodePair(transport, shape);
            key = shape.keys().get(0);
            handle = pair.reader().handle(pair.owner().nodeId(), key);
        }

        @Override
        void write(final long next) {
            pair.owner().updateSelf(key, next);
        }

        @Override
        long read() {
            return handle.getLong(0);
        }

        @Override
        void close() {
            pair.close();
        }
    }

    /** Two plain sockets. */
    public static class Sockets extends Link {
        private DatagramHandOff handOff;

        @Override
        void open() throws IOException {
            handOff = new DatagramHandOff();
        }

        @Override
        void write(final long next) {
            handOff.send(next);
        }

        @Override
        long read() {
            return handOff.received();
        }

        @Override
        void close() throws IOException {
            handOff.close();
        }
    }

    @Benchmark
    public void writeUntilReadable(final Nodes nodes) {
        nodes.writeAndAwait();
        nodes.recordLatency();
    }

    /** Measures only the call of {@code updateSelf}, which has to wake the protocol thread. */
    @Benchmark
    public void writeAfterPause(final Nodes nodes) {
        nodes.writeNext();
        nodes.recordLatency();
    }

    @Benchmark
    @Baseline(value = "plain sockets", of = "writeUntilReadable")
    public void datagram(final Sockets sockets) {
        sockets.writeAndAwait();
        sockets.recordLatency();
    }

    @Benchmark
    @Baseline(value = "waking a thread", of = "writeAfterPause")
    public void unpark(final Sockets sockets) {
        sockets.writeNext();
        sockets.recordLatency();
    }

    @SuppressWarnings("ThreadPriorityCheck") // spinning would keep a core from the protocol threads
    private static void yieldOrFail(final long startNs) {
        if (System.nanoTime() - startNs > TIMEOUT_NS) {
            throw new IllegalStateException("a write did not arrive, timeoutNs=" + TIMEOUT_NS);
        }
        Thread.yield();
    }
}

package io.gossip.bench.peers;

import io.gossip.bench.report.JitWarmUp;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Measures latency, traffic and detection times on a cluster that has just formed. */
final class ClusterRun {
    private static final int COLD_SAMPLES = 10;
    private static final int MAX_WARM_SAMPLES = 200;
    private static final int WARM_UP_WINDOW = 32;
    private static final long WARM_UP_PAUSE_NS = 400_000;
    private static final long SAMPLE_PAUSE_NS = 10_000_000;
    private static final int VICTIMS = PeerCluster.SEPARATE_NODES / 2;

    /** Longest time between two failures. Waiting for each detection would take minutes with the slower libraries. */
    private static final Duration FAILURE_INTERVAL = Duration.ofSeconds(3);

    private static final Duration DETECTION_TIMEOUT = Duration.ofSeconds(90);

    /**
     * How long the phases take.
     *
     * @param settle the pause in which the traffic of the previous phase ends
     * @param warmUp the time under load between the cold and the warm requests
     * @param compilation the longest wait for the JIT compiler, both before and while broadcasts are sampled
     * @param sampling the longest time for the warm samples of one metric
     * @param idle the time over which idle traffic is counted
     */
    record Durations(Duration settle, Duration warmUp, Duration compilation, Duration sampling, Duration idle) {}

    private final Map<Metric, Samples> samples = new EnumMap<>(Metric.class);
    private final PeerCluster cluster;
    private final Network network;
    private final Durations durations;
    private final Consumer<String> progress;

    ClusterRun(
            final PeerCluster cluster,
            final Network network,
            final Durations durations,
            final Consumer<String> progress) {
        this.cluster = cluster;
        this.network = network;
        this.durations = durations;
        this.progress = progress;
    }

    Map<Metric, Samples> run(final List<Experiment> experiments) throws IOException, InterruptedException {
        for (final Experiment experiment : experiments) {
            progress.accept("measuring " + experiment);
            Thread.sleep(durations.settle().toMillis());
            switch (experiment) {
                case LATENCY -> measureRequests();
                case IDLE -> measureIdleTraffic();
                case KILL -> measureDetection(Metric.KILL_DETECTION, cluster.size() - 2 * VICTIMS);
                case FREEZE -> measureDetection(Metric.FREEZE_DETECTION, cluster.size() - VICTIMS);
                case PAUSE, STARVE -> throw new IllegalArgumentException("PauseRun runs it, experiment=" + experiment);
            }
        }
        return samples;
    }

    /** Measures broadcasts. All nodes must share one process: a process with a single node receives too few messages to warm up. */
    Map<Metric, Samples> runBroadcasts() throws InterruptedException {
        Thread.sleep(durations.settle().toMillis());
        sampleLatency(Metric.BROADCAST_COLD, cluster::broadcast, COLD_SAMPLES);
        progress.accept("warming up until the JIT compiler has settled");
        JitWarmUp.run(
                () -> cluster.awaitLatencyNs(cluster.broadcast(), PeerNode.TIMEOUT),
                cluster::compilationMs,
                durations.compilation());
        // Broadcasts with pauses take other code paths, so the samples are repeated until those are compiled too.
        JitWarmUp.run(this::sampleWarmBroadcasts, cluster::compilationMs, durations.compilation());
        return samples;
    }

    /** Replaces the warm samples. */
    private void sampleWarmBroadcasts() {
        final long compiledMs = cluster.compilationMs();
        final long beginNs = System.nanoTime();
        sampleLatency(Metric.BROADCAST_WARM, cluster::broadcast, MAX_WARM_SAMPLES);
        final double elapsedMs = (System.nanoTime() - beginNs) / 1e6;
        add(Metric.BROADCAST_COMPILATION, List.of(100 * (cluster.compilationMs() - compiledMs) / elapsedMs));
    }

    private void measureRequests() throws InterruptedException {
        sampleLatency(Metric.REQUEST_COLD, cluster::request, COLD_SAMPLES);
        progress.accept("warming up for " + durations.warmUp().toSeconds() + " s");
        warmUpRequests();
        // Lets the JIT compilers finish, which would otherwise compete with the nodes for the processors.
        Thread.sleep(durations.settle().toMillis());
        sampleLatency(Metric.REQUEST_WARM, cluster::request, MAX_WARM_SAMPLES);
    }

    /** Sends one message at a time until there are enough samples, or the sampling time is over. */
    private void sampleLatency(final Metric metric, final Supplier<PeerCluster.Message> sender, final int count) {
        final List<Double> values = new ArrayList<>();
        final long endNs = System.nanoTime() + durations.sampling().toNanos();
        do {
            // Lets the acknowledgements of the previous message arrive.
            LockSupport.parkNanos(SAMPLE_PAUSE_NS);
            values.add(cluster.awaitLatencyNs(sender.get(), PeerNode.TIMEOUT) / 1e6);
        } while (values.size() < count && System.nanoTime() - endNs < 0);
        add(metric, values);
    }

    /** Limits the messages under way, so that no library begins the warm samples with a backlog. */
    private void warmUpRequests() {
        final long endNs = System.nanoTime() + durations.warmUp().toNanos();
        final Queue<PeerCluster.Message> requests = new ArrayDeque<>();
        while (System.nanoTime() - endNs < 0) {
            requests.add(cluster.request());
            if (requests.size() == WARM_UP_WINDOW) {
                cluster.awaitLatencyNs(requests.remove(), PeerNode.TIMEOUT);
            }
            LockSupport.parkNanos(WARM_UP_PAUSE_NS);
        }
        cluster.awaitLatencyNs(cluster.request(), PeerNode.TIMEOUT);
    }

    private void measureIdleTraffic() throws IOException, InterruptedException {
        final long before = network.bytesSent();
        Thread.sleep(durations.idle().toMillis());
        final double bytesPerNode = (double) (network.bytesSent() - before) / cluster.size();
        add(Metric.IDLE_TRAFFIC, List.of(1_000 * bytesPerNode / durations.idle().toMillis()));
    }

    private void measureDetection(final Metric metric, final int firstVictim) throws IOException, InterruptedException {
        final long[] failuresNs = new long[VICTIMS];
        for (int i = 0; i < VICTIMS; i++) {
            failuresNs[i] = Event.nowNs();
            if (metric == Metric.KILL_DETECTION) {
                cluster.hostOf(firstVictim + i).kill();
            } else {
                cluster.hostOf(firstVictim + i).freeze();
            }
            cluster.awaitDetectionNs(firstVictim + i, failuresNs[i], FAILURE_INTERVAL);
        }
        final List<Double> values = new ArrayList<>();
        for (int i = 0; i < VICTIMS; i++) {
            values.add(cluster.awaitDetectionNs(firstVictim + i, failuresNs[i], DETECTION_TIMEOUT) / 1e9);
        }
        add(metric, values);
    }

    private void add(final Metric metric, final List<Double> values) {
        final Samples added = new Samples(values);
        samples.put(metric, added);
        progress.accept(metric.title() + ": median " + added.percentile(50) + " of " + added.count());
    }
}

package io.gossip.measure;

import io.gossip.Gossiper;
import io.gossip.StoreKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/**
 * All nodes of a cluster in one process write at once: how long until each has all values, and what that takes. Arguments: nodes (100), runs
 * (60). The first quarter is not counted: on two slow cores the JIT compiler needs twenty runs.
 */
public final class AllWrite {
    private static final StoreKey<String> KEY = StoreKey.utf8("write");
    private static final Duration JOIN = Duration.ofMinutes(1);
    private static final long LOOK_NS = 1_000_000;
    private static final long REST_NS = 1_000_000_000;
    private static final double NS_PER_MS = 1e6;
    private static final double BYTES_PER_KB = 1e3;

    private AllWrite() {}

    /** Runs it, and prints the times and what each node has sent. */
    public static void main(final String[] args) throws InterruptedException {
        System.out.println(Machine.describe());
        final int size = Arguments.at(args, 0, 100);
        final int runs = Arguments.at(args, 1, 60);
        final Histogram times = new Histogram(3);
        final Histogram cpu = new Histogram(3);
        final Histogram bytes = new Histogram(3);
        final Histogram packets = new Histogram(3);
        try (LoopbackCluster cluster = new LoopbackCluster("udp", size)) {
            cluster.startAllAtOnce();
            if (cluster.awaitAgreement(JOIN).isEmpty()) {
                throw new IllegalStateException("did not agree, nodes=" + size + " limit=" + JOIN);
            }
            for (int run = 0; run < runs; run++) {
                LockSupport.parkNanos(REST_NS);
                final long bytesBefore = cluster.datagramBytesSent();
                final long packetsBefore = cluster.datagramsSent();
                final long cpuNs = Machine.system().getProcessCpuTime();
                final long timeNs = writeAtOnce(cluster.nodes(), String.format("%064d", run));
                final long cpuTimeNs = Machine.system().getProcessCpuTime() - cpuNs;
                // What was sent again has left by then.
                LockSupport.parkNanos(REST_NS);
                if (run >= runs / 4) {
                    times.recordValue(timeNs);
                    cpu.recordValue(cpuTimeNs);
                    bytes.recordValue((cluster.datagramBytesSent() - bytesBefore) / size);
                    packets.recordValue((cluster.datagramsSent() - packetsBefore) / size);
                }
            }
        }
        System.out.printf(
                "%d nodes write at once, %d times: all have all after %.0f ms, at most %.0f ms; CPU %.0f ms; a node sends %.1f kB in %d packets%n",
                size,
                times.getTotalCount(),
                times.getValueAtPercentile(50) / NS_PER_MS,
                times.getMaxValue() / NS_PER_MS,
                cpu.getValueAtPercentile(50) / NS_PER_MS,
                bytes.getValueAtPercentile(50) / BYTES_PER_KB,
                packets.getValueAtPercentile(50));
    }

    private static long writeAtOnce(final List<Gossiper> nodes, final String value) {
        final long beginNs = System.nanoTime();
        nodes.forEach(node -> node.updateSelf(KEY, value));
        for (final Gossiper node : nodes) {
            for (final Gossiper owner : nodes) {
                while (node != owner && !node.value(owner.nodeId(), KEY).equals(Optional.of(value))) {
                    LockSupport.parkNanos(LOOK_NS);
                }
            }
        }
        return System.nanoTime() - beginNs;
    }
}

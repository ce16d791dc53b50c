package io.gossip.bench.ping;

import com.sun.management.ThreadMXBean;
import io.gossip.Gossiper;
import io.gossip.NodeCounter;
import io.gossip.Question;
import io.gossip.StoreKey;
import io.gossip.Topic;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Measures the request rate and the garbage of a running cluster in this process. Its first node sends. Not thread-safe. */
final class ClusterLoad {
    private static final Topic<byte[]> TOPIC = Topic.bytes("echo");
    private static final Question<byte[], byte[]> ECHO = Question.of(TOPIC, TOPIC.codec());
    private static final StoreKey<Long> KEY = StoreKey.int64("time");
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int IN_FLIGHT = 64;
    private static final int PAYLOAD_LENGTH = 100;
    private static final long WRITE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final List<Gossiper> nodes;

    ClusterLoad(final List<Gossiper> nodes) {
        this.nodes = nodes;
        nodes.forEach(node -> node.messenger().answer(ECHO, request -> request.answer(request.value())));
    }

    /** Sends requests to all other nodes in turn, and returns the rate of those that were answered. */
    double requestsPerSecond(final long durationNs) {
        final byte[] payload = new byte[PAYLOAD_LENGTH];
        final Semaphore permits = new Semaphore(IN_FLIGHT);
        final AtomicLong answered = new AtomicLong();
        final long beginNs = System.nanoTime();
        for (int sent = 0; System.nanoTime() - beginNs < durationNs; sent++) {
            permits.acquireUninterruptibly();
            final Gossiper peer = nodes.get(1 + sent % (nodes.size() - 1));
            final var _ = nodes.get(0)
                    .messenger()
                    .ask(peer.nodeId(), ECHO, payload, TIMEOUT)
                    .whenComplete((answer, failure) -> {
                        if (failure == null) {
                            answered.incrementAndGet();
                        }
                        permits.release();
                    });
        }
        permits.acquireUninterruptibly(IN_FLIGHT);
        return 1e9 * answered.get() / (System.nanoTime() - beginNs);
    }

    /** Writes about once a millisecond, and returns the bytes that the nodes' threads allocate for each received packet. */
    double garbagePerPacket(final long durationNs) {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final long[] ids = Arrays.stream(threads.dumpAllThreads(false, false))
                .filter(thread -> thread.getThreadName().matches("gossip-n\\d+"))
                .mapToLong(thread -> thread.getThreadId())
                .toArray();
        write(durationNs / 2);
        final long packets = receivedPackets();
        final long bytes = Arrays.stream(threads.getThreadAllocatedBytes(ids)).sum();
        write(durationNs);
        final long allocated =
                Arrays.stream(threads.getThreadAllocatedBytes(ids)).sum() - bytes;
        return (double) allocated / (receivedPackets() - packets);
    }

    private void write(final long durationNs) {
        final long beginNs = System.nanoTime();
        for (long nowNs = beginNs; nowNs - beginNs < durationNs; nowNs = System.nanoTime()) {
            nodes.get(0).updateSelf(KEY, nowNs);
            LockSupport.parkNanos(WRITE_INTERVAL_NS);
        }
    }

    private long receivedPackets() {
        return nodes.stream()
                .mapToLong(node -> node.counters().get(NodeCounter.PACKETS_ACCEPTED.label()))
                .sum();
    }
}

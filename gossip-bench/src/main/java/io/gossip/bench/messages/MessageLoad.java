package io.gossip.bench.messages;

import io.gossip.bench.peers.LoadProcess;
import io.gossip.bench.report.JitWarmUp;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One thread sends as fast as it can for a fixed time, and then waits for the rest to arrive.
 *
 * @param inFlight the number of concurrent requests, or 0 for events
 * @param millis the time of sending
 */
record MessageLoad(int inFlight, long millis) {
    private static final int PAYLOAD_LENGTH = 100;

    /** The messages that have arrived or were answered, and those that were lost or have failed. */
    record Result(long delivered, long failed, long elapsedNs, long compilationMs) implements LoadProcess.Outcome {
        double perSecond() {
            return 1e9 * delivered / elapsedNs;
        }
    }

    String title() {
        return inFlight == 0 ? "Events to two peers" : "Requests, " + inFlight + " in flight";
    }

    Result run(final MessageCluster cluster) throws Exception {
        final long compiledMs = JitWarmUp.compilationMs();
        final long startNs = System.nanoTime();
        final long endNs = startNs + TimeUnit.MILLISECONDS.toNanos(millis);
        final AtomicLong delivered = new AtomicLong();
        final long sent = inFlight == 0 ? publish(cluster, endNs, delivered) : ask(cluster, endNs, delivered);
        final long count = delivered.get();
        return new Result(count, sent - count, System.nanoTime() - startNs, JitWarmUp.compilationMs() - compiledMs);
    }

    private static long publish(final MessageCluster cluster, final long endNs, final AtomicLong delivered)
            throws Exception {
        final byte[] payload = new byte[PAYLOAD_LENGTH];
        final long before = cluster.receivedEvents();
        long sent = 0;
        for (; System.nanoTime() - endNs < 0; sent++) {
            cluster.publish(payload);
        }
        while (cluster.receivedEvents() - before < sent
                && System.nanoTime() - endNs < MessageCluster.TIMEOUT.toNanos()) {
            Thread.sleep(1);
        }
        delivered.set(Math.min(sent, cluster.receivedEvents() - before));
        return sent;
    }

    private long ask(final MessageCluster cluster, final long endNs, final AtomicLong answered) throws Exception {
        final byte[] payload = new byte[PAYLOAD_LENGTH];
        final Semaphore permits = new Semaphore(inFlight);
        long sent = 0;
        for (; System.nanoTime() - endNs < 0; sent++) {
            permits.acquire();
            final var _ = cluster.ask(payload).whenComplete((answer, failure) -> {
                if (failure == null) {
                    answered.incrementAndGet();
                }
                permits.release();
            });
        }
        // Requests that are still open after this wait count as failed.
        final boolean _ = permits.tryAcquire(inFlight, MessageCluster.TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
        return sent;
    }
}

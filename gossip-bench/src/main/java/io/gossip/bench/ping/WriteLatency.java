package io.gossip.bench.ping;

import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.StoreKey;
import io.gossip.Subscription;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.IdleStrategy;

/**
 * A cluster in this process that measures the time from a write on its first node until the listeners of all others have seen it. Used
 * by the thread that creates it.
 */
final class WriteLatency implements AutoCloseable {
    private static final StoreKey<Long> KEY = StoreKey.int64("sequence");
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final Thread main = Thread.currentThread();
    private final List<Gossiper> nodes = new ArrayList<>();
    private final List<Subscription> subscriptions = new ArrayList<>();
    private final AtomicInteger missing = new AtomicInteger();
    private final boolean isSpinning;
    private long sequence;
    private volatile long seenNs;
    private volatile Series current;

    WriteLatency(final boolean isSpinning) {
        this.isSpinning = isSpinning;
    }

    /** Starts the nodes and returns them. */
    List<Gossiper> start(final NodeVariant variant, final int size) {
        for (int i = 0; i < size; i++) {
            startNode(variant, i);
        }
        return List.copyOf(nodes);
    }

    private void startNode(final NodeVariant variant, final int index) {
        final GossiperBuilder builder = variant.builder(index)
                .idleStrategy(isSpinning ? "spin" : "block")
                .byteBudget(1 << 30)
                .listenerExecutor(Runnable::run);
        if (isSpinning && index == 0) {
            builder.idleStrategy(new SpinningWriter());
        }
        final Gossiper node = builder.build();
        nodes.add(node);
        if (index == 0) {
            node.start();
            return;
        }
        final Gossiper first = nodes.get(0);
        final AtomicLong seen = new AtomicLong();
        subscriptions.add(node.subscribe(
                event -> {
                    final long value = node.value(first.nodeId(), KEY).orElse(0L);
                    if (seen.getAndSet(value) != value && missing.decrementAndGet() == 0) {
                        onSeenByAll();
                    }
                },
                KEY));
        node.start(first.address());
    }

    private void onSeenByAll() {
        seenNs = System.nanoTime();
        if (!isSpinning) {
            LockSupport.unpark(main);
        }
    }

    /** Writes for the given time, with an interval between the arrival of one write and the next, and records the latencies. */
    void write(final long intervalNs, final long durationNs, final Histogram histogram) {
        final Series series = new Series(intervalNs, System.nanoTime() + durationNs, histogram);
        current = series;
        while (!series.isOver) {
            if (System.nanoTime() - series.endNs > TIMEOUT_NS) {
                throw new IllegalStateException("a write did not arrive, missing=" + missing);
            }
            LockSupport.parkNanos(isSpinning ? SECOND_NS / 10 : series.step());
        }
    }

    /** Removes the listeners, whose events are garbage. No further write can be measured. */
    void unsubscribe() {
        subscriptions.forEach(Subscription::close);
    }

    @Override
    public void close() {
        nodes.forEach(Gossiper::close);
    }

    /** Writes one value after another, each an interval after the previous one was seen. One thread steps it. */
    private final class Series {
        private final long intervalNs;
        private final long endNs;
        private final Histogram histogram;
        private long writeNs = System.nanoTime();
        private boolean isWriting;
        private volatile boolean isOver;

        Series(final long intervalNs, final long endNs, final Histogram histogram) {
            this.intervalNs = intervalNs;
            this.endNs = endNs;
            this.histogram = histogram;
        }

        /** Returns how long the caller may park before the next step. */
        long step() {
            if (isOver || (isWriting && seenNs == 0)) {
                return SECOND_NS;
            }
            final long nowNs = System.nanoTime();
            if (isWriting) {
                histogram.recordValue(seenNs - writeNs);
                isWriting = false;
                writeNs = nowNs + intervalNs;
                isOver = nowNs - endNs >= 0;
            } else if (nowNs - writeNs >= 0) {
                missing.set(nodes.size() - 1);
                seenNs = 0;
                isWriting = true;
                writeNs = nowNs;
                nodes.get(0).updateSelf(KEY, ++sequence);
            }
            return isOver ? 0 : writeNs - nowNs;
        }
    }

    /** Spins, and writes on the first node's own thread, so that the writer needs no further core. */
    private final class SpinningWriter implements IdleStrategy {
        @Override
        public void idle(final int workCount) {
            idle();
        }

        @Override
        public void idle() {
            final Series series = current;
            if (series != null) {
                series.step();
            }
            Thread.onSpinWait();
        }

        @Override
        public void reset() {}
    }
}

package io.gossip.core.shell.monitoring;

import io.gossip.GossipEvent;
import io.gossip.NodeAddress;
import io.gossip.NodeHealth;
import io.gossip.NodeId;
import io.gossip.QuorumStatus;
import io.gossip.core.callback.SerialExecutor;
import io.gossip.core.finding.Finding;
import io.gossip.core.monitoring.log.LogContext;
import io.gossip.core.monitoring.log.NodeLog;
import io.gossip.core.node.NodeMemory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.NanoClock;

/**
 * Takes what a node tells from the protocol thread to the log, which may be slow, or stuck: on a thread of the callbacks, all of a
 * cycle at once.
 *
 * <p>Guarantees: lines are written in order and by one thread at a time; no more than {@value #CAPACITY} events wait, what is beyond
 * has no line; the protocol thread neither waits for the logger nor meets what it throws.
 */
public final class AsyncNodeLog implements SerialExecutor.Work {
    static final int CAPACITY = 8_192;

    /**
     * So long a new process has better things to do: a logger takes as much time to begin as a node does to join. A run that is over
     * by then leaves no lines.
     */
    static final long DELAY_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long PATIENCE_MS = 500;

    private final Supplier<System.Logger> loggers;
    private final LogContext subject;
    private final NanoClock clock;
    private final SerialExecutor writer;
    private final Queue<Item> items = new ConcurrentLinkedQueue<>();
    private final AtomicInteger count = new AtomicInteger();
    private final ReentrantLock turn = new ReentrantLock();
    private volatile long dueNs = Long.MAX_VALUE;
    private List<Finding> seen = List.of();
    private List<NodeHealth.Problem> seenOfModules = List.of();
    /** Before that nothing is written of a run that goes on. */
    private long beginNs;
    /** Made with the first line. */
    private NodeLog log;

    /** Something for the log. */
    private interface Item {
        void writeTo(NodeLog log, long nowNs);
    }

    /**
     * @param subject the node
     * @param loggers finds the logger, once
     * @param clock the one that the node goes by
     * @param threads may be made to wait
     */
    public AsyncNodeLog(
            final LogContext subject,
            final Supplier<System.Logger> loggers,
            final NanoClock clock,
            final Executor threads) {
        this.subject = subject;
        this.loggers = loggers;
        this.clock = clock;
        this.writer = new SerialExecutor(threads, this);
    }

    /** What the log has to know of a node. */
    public record Node(NodeMemory memory, EpochClock clock, ReportedHealth check) implements LogContext {
        @Override
        public NodeId id() {
            return memory.store().nodeId();
        }

        @Override
        public NodeAddress address() {
            return memory.address();
        }

        @Override
        public QuorumStatus quorum() {
            return memory.view().quorum();
        }

        @Override
        public NodeHealth health() {
            return check.get();
        }

        @Override
        public List<NodeHealth.Problem> moduleProblems() {
            return check.reported();
        }

        @Override
        public boolean isWaitingForModule() {
            return check.isWaitingForModule();
        }

        @Override
        public List<Finding> findings() {
            return memory.findings();
        }

        @Override
        public Optional<NodeAddress> addressOf(final NodeId node) {
            return memory.addressOf(node);
        }

        @Override
        public Optional<Duration> silenceOf(final NodeId node) {
            final long heardMs = memory.lastUpdateMs(node);
            return heardMs == 0
                    ? Optional.empty()
                    : Optional.of(Duration.ofMillis(Math.max(0, clock.time() - heardMs)));
        }
    }

    /** A run is about to begin; written with its first cycle. */
    public void onStart() {
        beginNs = clock.nanoTime() + DELAY_NS;
        add((log, nowNs) -> log.onStart());
    }

    /** Others are told another address of this node. */
    public void onMoved() {
        add((log, nowNs) -> log.onMoved());
    }

    /** It did not, or not for long. */
    public void forget() {
        items.clear();
        count.set(0);
    }

    /** Protocol thread only. */
    public void onEvent(final GossipEvent event) {
        if (count.get() < CAPACITY) {
            add((log, nowNs) -> log.onEvent(event, nowNs));
        }
    }

    private void add(final Item item) {
        count.incrementAndGet();
        items.add(item);
    }

    /** A cycle is over. Protocol thread only. */
    public void onCycle(final long nowNs) {
        final List<Finding> findings = subject.findings();
        final List<NodeHealth.Problem> ofModules = subject.moduleProblems();
        final boolean isDue = findings != seen || ofModules != seenOfModules || nowNs >= dueNs || count.get() > 0;
        if (isDue && nowNs >= beginNs) {
            seen = findings;
            seenOfModules = ofModules;
            writer.signal();
        }
    }

    /** The run has ended. */
    public void onEnd() {
        if (clock.nanoTime() < beginNs) {
            forget();
            return;
        }
        add((log, nowNs) -> log.onEnd());
        writer.signal();
    }

    /** Writes the queued lines. If no thread is available, the next cycle or {@link #flush} tries again. */
    @Override
    public boolean runNext() {
        turn.lock();
        try {
            write();
            return false;
        } finally {
            turn.unlock();
        }
    }

    /** Writes the last lines before the process may end; not where the logger is stuck. */
    public void flush() {
        boolean isMine = false;
        try {
            isMine = turn.tryLock(PATIENCE_MS, TimeUnit.MILLISECONDS);
            if (isMine) {
                write();
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            if (isMine) {
                turn.unlock();
            }
        }
    }

    private void write() {
        if (log == null && items.isEmpty()) {
            return;
        }
        try {
            if (log == null) {
                log = new NodeLog(subject, loggers.get());
            }
            final long nowNs = clock.nanoTime();
            for (Item item = items.poll(); item != null; item = items.poll()) {
                count.decrementAndGet();
                item.writeTo(log, nowNs);
            }
            log.logDue(nowNs);
            dueNs = log.dueNs();
        } catch (final RuntimeException | Error e) {
            // A logger that fails cannot be told that it does. What is left follows with the next cycle.
            dueNs = Long.MAX_VALUE;
        }
    }
}

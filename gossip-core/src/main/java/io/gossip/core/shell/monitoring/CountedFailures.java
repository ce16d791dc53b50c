package io.gossip.core.shell.monitoring;

import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.core.counters.NodeCounters;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Failures of one kind that a thread outlives: each is counted, and the first is logged. Any thread. Throws nothing, not even where a
 * logger of the application's fails, or there is no memory to count: whoever has caught something goes on.
 */
public final class CountedFailures {
    private final NodeId node;
    private final NodeCounters counters;
    private final NodeCounter counter;
    private final Level level;
    private final String fact;
    private final AtomicBoolean isLogged = new AtomicBoolean();

    /** @param fact what has failed and what becomes of it, in words */
    public CountedFailures(
            final NodeId node,
            final NodeCounters counters,
            final NodeCounter counter,
            final Level level,
            final String fact) {
        this.node = node;
        this.counters = counters;
        this.counter = counter;
        this.level = level;
        this.fact = fact;
    }

    /** Duty cycles that threw, which is a bug here, in a transport or in a user's quorum provider, or a lack of memory. */
    public static CountedFailures ofCycles(final NodeId node, final NodeCounters counters) {
        return new CountedFailures(
                node,
                counters,
                NodeCounter.CYCLES_FAILED,
                Level.ERROR,
                "a duty cycle failed; further ones are only counted");
    }

    public void onFailure(final Throwable cause) {
        try {
            counters.increment(counter);
            if (!isLogged.getAndSet(true)) {
                // Not looked up before there is something to log: that alone is a tenth of a small node's start-up.
                System.getLogger("io.gossip").log(level, fact + ", nodeId=" + node, cause);
            }
        } catch (final Throwable e) {
            isLogged.set(false);
        }
    }

    /** It works again: the next failure is a first one. */
    public void onSuccess() {
        isLogged.set(false);
    }
}

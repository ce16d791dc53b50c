package io.gossip.core.shell.monitoring;

import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.core.counters.NodeCounters;
import java.lang.System.Logger.Level;
import java.util.function.Consumer;

/** Counts what goes wrong with listeners. The first failure is logged. Any thread. */
public final class ListenerCounters implements Consumer<Throwable> {
    private final CountedFailures failures;

    public ListenerCounters(final NodeId node, final NodeCounters counters) {
        this.failures = new CountedFailures(
                node,
                counters,
                NodeCounter.LISTENER_FAILURES,
                Level.WARNING,
                "a listener threw an exception; further failures are counted but not logged");
    }

    /** One threw. */
    @Override
    public void accept(final Throwable cause) {
        failures.onFailure(cause);
    }
}

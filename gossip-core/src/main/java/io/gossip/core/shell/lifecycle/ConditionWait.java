package io.gossip.core.shell.lifecycle;

import io.gossip.core.shell.events.ProgressSignal;
import java.util.function.BooleanSupplier;

/**
 * Waits until a condition holds, or the run is over: each look is preceded by a count of what happened, each wait ended
 * by the next thing that happens, so that no change is missed between the two. One thread.
 */
public final class ConditionWait implements Driver.Awaited, AutoCloseable {
    private final Run run;
    private final ProgressSignal events;
    private final BooleanSupplier condition;
    private boolean holds;
    private long seen;

    /** Registers the waiter, until it is closed. */
    public ConditionWait(final Run run, final ProgressSignal events, final BooleanSupplier condition) {
        this.run = run;
        this.events = events;
        this.condition = condition;
        events.onWaiter(1);
    }

    /** @return whether there is nothing left to wait for */
    @Override
    public boolean isOver() {
        seen = events.arrivals();
        final boolean hasEnded = run.hasEnded();
        holds = condition.getAsBoolean();
        return holds || hasEnded;
    }

    /** @return whether the condition held at the last look */
    public boolean holds() {
        return holds;
    }

    @Override
    public void sleep(final long ns) throws InterruptedException {
        events.awaitArrivalAfter(seen, ns);
    }

    @Override
    public void close() {
        events.onWaiter(-1);
    }
}

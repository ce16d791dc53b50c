package io.gossip.it;

import io.gossip.duties.Duty;
import io.gossip.duties.Term;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts the calls of a duty. Thread-safe. */
public final class CountingDuty implements Duty {
    private final AtomicInteger begun = new AtomicInteger();
    private final AtomicInteger ended = new AtomicInteger();
    private final Runnable inBegin;

    public CountingDuty(final Runnable inBegin) {
        this.inBegin = inBegin;
    }

    @Override
    public void begin(final Term term) {
        begun.incrementAndGet();
        inBegin.run();
    }

    @Override
    public void end(final Term term) {
        ended.incrementAndGet();
    }

    public int begun() {
        return begun.get();
    }

    public int ended() {
        return ended.get();
    }
}

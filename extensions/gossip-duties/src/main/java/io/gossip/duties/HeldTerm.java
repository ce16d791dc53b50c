package io.gossip.duties;

import io.gossip.duties.vote.Stake;
import java.util.function.LongSupplier;

/** What the user holds of a stake. Any thread. */
final class HeldTerm implements DutyLock {
    private final String duty;
    private final Stake stake;
    private final LongSupplier clock;
    private final Runnable onClose;

    /**
     * @param duty the name that the user gave it
     * @param clock the holder's
     * @param onClose has the voters told
     */
    HeldTerm(final String duty, final Stake stake, final LongSupplier clock, final Runnable onClose) {
        this.duty = duty;
        this.stake = stake;
        this.clock = clock;
        this.onClose = onClose;
    }

    @Override
    public String duty() {
        return duty;
    }

    @Override
    public int part() {
        return stake.part().number();
    }

    @Override
    public long number() {
        return stake.term();
    }

    @Override
    public boolean holds() {
        return stake.has(clock.getAsLong());
    }

    @Override
    public void close() {
        if (stake.has(clock.getAsLong())) {
            stake.giveBack();
            onClose.run();
        }
    }

    @Override
    public String toString() {
        return "duty=" + duty + " part=" + part() + " term=" + number() + " holds=" + holds();
    }
}

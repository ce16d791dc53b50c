package io.gossip.store.memory;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Asks the JVM for memory outside the heap. One that has reached its own limit (-XX:MaxDirectMemorySize) refuses only after collecting
 * garbage and sleeping for half a second, each time: who must not wait so long asks less and less often then for as much, or more. One
 * thread at a time.
 */
final class SystemMemory {
    /** Requests between two that the JVM hears of, at the most. */
    static final int MAX_PASSED_OVER = (1 << 10) - 1;

    /** Gossip rounds after which the JVM is asked again however few requests there were: 30 s with the default intervals. */
    static final int MAX_ROUNDS = 150;

    private boolean mayWait;
    /** What there was no memory for, lately. */
    private long refusedLength = Long.MAX_VALUE;

    private int passedOver;
    private int toPassOver;
    private int roundsLeft;
    private BooleanSupplier isRefusalSimulated = () -> false;

    /** @param mayWait as in {@link #mayWait} */
    SystemMemory(final boolean mayWait) {
        this.mayWait = mayWait;
    }

    /** @param next whether the JVM hears of every request from now on */
    void mayWait(final boolean next) {
        mayWait = next;
    }

    boolean mayWait() {
        return mayWait;
    }

    void refuseWhile(final BooleanSupplier condition) {
        isRefusalSimulated = condition;
    }

    /** Counts a gossip round. A replica that waits for memory is requested only a few times a second. */
    void onRound() {
        roundsLeft = Math.max(0, roundsLeft - 1);
    }

    /** @return whether the JVM has recently refused that many bytes, or fewer */
    boolean wasRefused(final long length) {
        return length >= refusedLength;
    }

    /**
     * @param length bytes that are needed
     * @param source makes a segment of that length, or throws an {@link OutOfMemoryError}
     * @return the segment, or null when there is no memory for it, or the JVM has lately said so
     */
    Segment tryGet(final long length, final Supplier<Segment> source) {
        final boolean isKnown = wasRefused(length);
        if (isKnown && !mayWait && passedOver < toPassOver && roundsLeft > 0) {
            passedOver++;
            return null;
        }
        try {
            if (isRefusalSimulated.getAsBoolean()) {
                throw new OutOfMemoryError("simulated shortage of direct memory");
            }
            final Segment segment = source.get();
            if (isKnown) {
                refusedLength = Long.MAX_VALUE;
                toPassOver = 0;
            }
            return segment;
        } catch (final OutOfMemoryError e) {
            refusedLength = Math.min(refusedLength, length);
            passedOver = 0;
            roundsLeft = MAX_ROUNDS;
            toPassOver = Math.min(MAX_PASSED_OVER, 2 * toPassOver + 1);
            return null;
        }
    }
}

package io.gossip.core.seal;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The numbers that others have to send back to show that what they send is not recorded. All are asked the same for a few seconds, so what
 * an answer shows is that its sender was there after the question was first asked. Drawn anew each time, from a source that is not in this
 * process: a generator's state is copied with the memory of a virtual machine, and with it yesterday's questions, to which there are
 * recorded answers.
 */
final class ChallengeNonces {
    /** Not a time. */
    static final long NEVER = Long.MIN_VALUE;

    private static final long EPOCH_NS = TimeUnit.SECONDS.toNanos(10);
    /** Questions whose answers are late, and prove nothing any more. */
    private static final int MAX_LATE = 8;

    private final LongSupplier entropy;
    private long present;
    private long presentNs = NEVER;
    private long former;
    private long formerNs = NEVER;
    private final long[] late = new long[MAX_LATE];
    private int lateCount;

    /** @param entropy nobody can guess what it gives */
    ChallengeNonces(final LongSupplier entropy) {
        this.entropy = entropy;
    }

    /** @return what to ask now */
    long ask(final long nowNs) {
        if (presentNs == NEVER || nowNs - presentNs >= EPOCH_NS) {
            late[lateCount++ % MAX_LATE] = former;
            former = present;
            formerNs = presentNs;
            present = entropy.getAsLong();
            presentNs = nowNs;
        }
        return present;
    }

    /** @return when the question was first asked that this answers, or {@link #NEVER} */
    long askedNs(final long answer) {
        if (presentNs != NEVER && answer == present) {
            return presentNs;
        }
        return formerNs != NEVER && answer == former ? formerNs : NEVER;
    }

    /** @return whether this node asked that some time ago */
    boolean isLate(final long answer) {
        for (int i = 0; i < Math.min(lateCount, MAX_LATE); i++) {
            if (late[i] == answer) {
                return true;
            }
        }
        return false;
    }

    /** No answer to what was asked so far counts any more. */
    void forget() {
        presentNs = NEVER;
        formerNs = NEVER;
    }
}

package io.gossip.stress;

import io.gossip.store.OwnerStore;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.LLLL_Result;

/**
 * Two threads overwrite one key each without locking, read the whole record, and now and then fold it or write a batch. Each
 * write adds 1 to a value, so the values of any version add up to its number. The results are the wrong reads of each thread,
 * and the version and the sum after a last fold.
 */
@JCStressTest
@Outcome(id = "0, 0, 48, 48", expect = Expect.ACCEPTABLE, desc = "each read showed one version, and no write was lost")
@State
public class OverwriteStress {
    private static final int WRITES = 24;

    private final OwnerStore store = Rounds.store();
    private final Meeting meeting = new Meeting(2);

    /** Creates both keys, so that their next writes are lock-free. */
    public OverwriteStress() {
        OwnKeys.putBoth(store, 1);
    }

    /** A writer that is also the merging thread. */
    @Actor
    public void overwriteAndFold(final LLLL_Result result) {
        meeting.arrive();
        int wrong = 0;
        for (long value = 2; value <= WRITES; value++) {
            store.self().putLong(OwnKeys.LEFT, value);
            wrong += OwnKeys.value(store, OwnKeys.LEFT) == value && isOneVersion() ? 0 : 1;
            if (value % 2 == 0) {
                store.self().tryFold();
            }
        }
        result.r1 = wrong;
    }

    /** A writer that takes the lock for every eighth write. */
    @Actor
    public void overwriteAndBatch(final LLLL_Result result) {
        meeting.arrive();
        int wrong = 0;
        for (long next = 2; next <= WRITES; next++) {
            final long value = next;
            if (value % 8 == 0) {
                store.self().batch(batch -> batch.put(OwnKeys.RIGHT, value));
            } else {
                store.self().putLong(OwnKeys.RIGHT, value);
            }
            wrong += OwnKeys.value(store, OwnKeys.RIGHT) == value && isOneVersion() ? 0 : 1;
        }
        result.r2 = wrong;
    }

    private boolean isOneVersion() {
        final long[] sumAndVersion = {0, 0};
        store.reader().forEachEntry(Rounds.SELF, (version, kind, buffer, key, keyLength, value, length) -> {
            sumAndVersion[0] += OwnKeys.LEFT.codec().decode(buffer, value, length);
            sumAndVersion[1] = version;
        });
        return sumAndVersion[0] == sumAndVersion[1];
    }

    /** Runs after both. */
    @Arbiter
    public void after(final LLLL_Result result) {
        store.self().tryFold();
        result.r3 = store.self().foldedVersion();
        result.r4 = OwnKeys.value(store, OwnKeys.LEFT) + OwnKeys.value(store, OwnKeys.RIGHT);
    }
}

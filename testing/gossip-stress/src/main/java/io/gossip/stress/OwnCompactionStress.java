package io.gossip.stress;

import io.gossip.StoreKey;
import io.gossip.store.OwnerStore;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.JJJ_Result;

/** Locking writes compact a log of over 64 KiB and then shrink it, while another thread overwrites a key and reads it back. */
@JCStressTest
@Outcome(id = "0, 200, 218", expect = Expect.ACCEPTABLE, desc = "no read is stale, and the log has every write")
@State
public class OwnCompactionStress {
    private static final StoreKey<byte[]> BALLAST = StoreKey.bytes("ballast");
    private static final StoreKey<byte[]> BOOK = StoreKey.bytes("book");
    private static final byte[] BALLAST_VALUE = new byte[50_000];
    private static final byte[] BOOK_VALUE = new byte[4_000];

    private final Meeting meeting = new Meeting(2);
    private final OwnerStore store = Rounds.store();

    /** Creates the record at version 3. */
    public OwnCompactionStress() {
        store.self().putLong(OwnKeys.LEFT, 0);
        store.self().batch(batch -> batch.put(BALLAST, BALLAST_VALUE).put(BOOK, BOOK_VALUE));
    }

    /** Makes 15 writes under the lock. */
    @Actor
    public void compact() {
        meeting.arrive();
        for (int i = 0; i < 14; i++) {
            store.self().put(BOOK, BOOK_VALUE);
        }
        store.self().remove(BALLAST);
    }

    /** Counts the reads that miss the preceding overwrite. */
    @Actor
    public void overwrite(final JJJ_Result result) {
        meeting.arrive();
        for (long value = 1; value <= 200; value++) {
            store.self().putLong(OwnKeys.LEFT, value);
            result.r1 += OwnKeys.value(store, OwnKeys.LEFT) == value ? 0 : 1;
        }
    }

    /** Reports the value and the version in the log. */
    @Arbiter
    public void fold(final JJJ_Result result) {
        store.self().tryFold();
        result.r2 = OwnKeys.value(store, OwnKeys.LEFT);
        result.r3 = store.self().foldedVersion();
    }
}

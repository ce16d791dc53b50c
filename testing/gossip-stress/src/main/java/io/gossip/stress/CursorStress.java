package io.gossip.stress;

import io.gossip.store.OwnerStore;
import io.gossip.store.ValueCursor;
import java.nio.ByteOrder;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZZ_Result;

/**
 * Overwrites of one key, enough for several compactions, against a cursor and plain reads of it. A cursor keeps a copy of
 * the value, which must never be older than what a plain read has shown, nor stay behind when the writer has finished.
 */
@JCStressTest
@Outcome(id = "true, true", expect = Expect.ACCEPTABLE, desc = "values only rise, and the cursor ends at the last one")
@State
public class CursorStress {
    private static final int WRITES = 30;

    private final Meeting meeting = new Meeting(2);
    private final OwnerStore store = Rounds.store();
    private final ValueCursor cursor = store.reader().cursor(Rounds.SELF, OwnKeys.LEFT);

    /** The first value is there from the beginning. */
    public CursorStress() {
        OwnKeys.putBoth(store, 1);
    }

    /** The writer. */
    @Actor
    public void write() {
        meeting.arrive();
        for (int value = 2; value <= WRITES; value++) {
            store.self().putLong(OwnKeys.LEFT, value);
        }
    }

    /** The reader. */
    @Actor
    public void read(final ZZ_Result result) {
        meeting.arrive();
        result.r1 = true;
        long last = 1;
        for (int reads = 0; reads < 2 * Rounds.LOOKS; reads++) {
            final long value = reads % 3 == 0 ? OwnKeys.value(store, OwnKeys.LEFT) : byCursor();
            result.r1 &= value >= last && value <= WRITES;
            last = value;
        }
    }

    /** Runs after both. */
    @Arbiter
    public void check(final ZZ_Result result) {
        result.r2 = byCursor() == WRITES;
    }

    private long byCursor() {
        return cursor.refresh() ? cursor.buffer().getLong(cursor.offset(), ByteOrder.LITTLE_ENDIAN) : 0;
    }
}

package io.gossip.stress;

import io.gossip.store.EntryVisitor;
import io.gossip.store.OwnerStore;
import io.gossip.store.ValueCursor;
import java.util.List;
import java.util.stream.IntStream;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.III_Result;

/**
 * Two threads overwrite one key with values of up to eight words and of changing lengths. One of them reads it in every way
 * meanwhile, and copies it as the journal does, which folds. The results are the torn values that each thread saw, and the
 * version after a last fold.
 */
@JCStressTest
@Outcome(id = "0, 0, 81", expect = Expect.ACCEPTABLE, desc = "no value was torn, and no write was lost")
@State
public class WideOverwriteStress {
    private static final List<String> TEXTS =
            IntStream.rangeClosed(0, 64).mapToObj(OwnKeys::text).toList();

    private final OwnerStore store = Rounds.store();
    private final Meeting meeting = new Meeting(2);

    /** Creates the key, so that its next writes are lock-free. */
    public WideOverwriteStress() {
        store.self().put(OwnKeys.TEXT, TEXTS.get(0));
    }

    /** Writes in quick succession, so that the nodes that the other thread copies are refilled. */
    @Actor
    public void overwrite(final III_Result result) {
        meeting.arrive();
        for (int i = 1; i <= 64; i++) {
            store.self().put(OwnKeys.TEXT, TEXTS.get(i % 2 == 0 ? i : 65 - i));
        }
        result.r1 = OwnKeys.textLength(store) == Rounds.TORN ? 1 : 0;
    }

    /** A writer that also reads and folds. */
    @Actor
    public void readAndFold(final III_Result result) {
        final ValueCursor cursor = store.reader().cursor(Rounds.SELF, OwnKeys.TEXT);
        final EntryVisitor check = (version, kind, buffer, key, keyLength, value, length) ->
                count(OwnKeys.lengthIfWhole(buffer, value, length), result);
        meeting.arrive();
        for (int i = 1; i <= 16; i++) {
            count(OwnKeys.textLength(store), result);
            cursor.refresh();
            count(OwnKeys.lengthIfWhole(cursor.buffer(), cursor.offset(), cursor.length()), result);
            store.reader().forEachEntry(Rounds.SELF, check);
            store.self().put(OwnKeys.TEXT, TEXTS.get(4 * i));
            if (i % 4 == 0) {
                store.self().copyAfter(0, List.of(), 0).forEachEntry(check);
            }
        }
    }

    private static void count(final int length, final III_Result result) {
        result.r2 += length == Rounds.TORN ? 1 : 0;
    }

    /** Runs after both. */
    @Arbiter
    public void after(final III_Result result) {
        store.self().tryFold();
        result.r3 = (int) store.self().foldedVersion();
    }
}

package io.gossip.stress;

import io.gossip.store.ChunkBuffer;
import io.gossip.store.OwnerStore;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.infra.results.II_Result;

/** An owner whose first round is there, the three after it, and a reader that looks until what it sees changes. */
abstract class ThreePublishes {
    private final Meeting meeting = new Meeting(2);
    private final OwnerStore store = Rounds.store();
    private final ChunkBuffer second;
    private final ChunkBuffer third;
    private final ChunkBuffer fourth;
    private final Rounds.Judge judge;

    /** What the reader may see. */
    @Outcome(
            id = {"1, 1", "1, 2", "1, 3", "1, 4", "2, 2", "2, 3", "2, 4", "3, 3", "3, 4", "4, 4"},
            expect = Expect.ACCEPTABLE,
            desc = "one whole round each time, and never an older one after a newer")
    static final class WholeRoundsInOrder {
        private WholeRoundsInOrder() {}
    }

    ThreePublishes(final Rounds rounds) {
        second = rounds.chunk(Rounds.OWNER, 2);
        third = rounds.chunk(Rounds.OWNER, 3);
        fourth = rounds.chunk(Rounds.OWNER, 4);
        judge = rounds.new Judge();
        store.replica().hold(Rounds.OWNER);
        store.replica().merge(rounds.chunk(Rounds.OWNER, 1));
    }

    final void publishAll() {
        meeting.arrive();
        store.replica().merge(second);
        store.replica().merge(third);
        store.replica().merge(fourth);
    }

    final void look(final II_Result result) {
        meeting.arrive();
        result.r1 = judge.look(store, Rounds.OWNER);
        result.r2 = result.r1;
        for (int looks = 0; looks < Rounds.LOOKS && result.r1 == result.r2; looks++) {
            result.r2 = judge.look(store, Rounds.OWNER);
        }
    }
}

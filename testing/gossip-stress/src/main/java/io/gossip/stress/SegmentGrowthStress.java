package io.gossip.stress;

import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.JCStressMeta;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.II_Result;

/** Publishes that each need more memory than there is: a segment is added under a reader. */
@JCStressTest
@JCStressMeta(ThreePublishes.WholeRoundsInOrder.class)
@State
public class SegmentGrowthStress extends ThreePublishes {
    private static final Rounds ROUNDS = new Rounds(3, 3_000);

    /** The first round is there from the beginning. */
    public SegmentGrowthStress() {
        super(ROUNDS);
    }

    /** The merging thread: each view is larger than all memory there was before. */
    @Actor
    public void merge() {
        publishAll();
    }

    /** The reader. */
    @Actor
    public void read(final II_Result result) {
        look(result);
    }
}

package io.gossip.stress;

import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.JCStressMeta;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.II_Result;

/** Publishes against a reader of whole views: each view is of one version, all keys of it, and versions never go back. */
@JCStressTest
@JCStressMeta(ThreePublishes.WholeRoundsInOrder.class)
@State
public class WholeViewStress extends ThreePublishes {
    private static final Rounds ROUNDS = new Rounds(3, 5);

    /** The first round is there from the beginning. */
    public WholeViewStress() {
        super(ROUNDS);
    }

    /** The merging thread: the memory of each view serves the next but one. */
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

package io.gossip.stress;

import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressMeta;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.LLLL_Result;

/**
 * Threads that write this node's keys, and the merging thread that purges a tombstone: no write is lost or numbered
 * twice, and the purge is whole or did not happen. The results are the merging thread's, followed by
 * those of {@code OwnRecordFixture.report}.
 */
public class PurgeStress {
    /** What may come of it. */
    @Outcome(id = "true, 1:5, 0, 3", expect = Expect.ACCEPTABLE, desc = "the purge has a version of its own")
    @Outcome(id = "false, 1:4, 1, 3", expect = Expect.ACCEPTABLE, desc = "deferred, because a writer held the lock")
    static final class PurgedOrPutOff {
        private PurgedOrPutOff() {}
    }

    /** The merging thread against one that writes twice. */
    @JCStressTest
    @JCStressMeta(PurgedOrPutOff.class)
    @State
    public static class OneWriter {
        private final OwnRecordFixture fixture;

        /** Nothing purged yet. */
        public OneWriter() {
            fixture = new OwnRecordFixture(2).withTombstone();
        }

        /** The writer. */
        @Actor
        public void write() {
            fixture.putBoth();
        }

        /** The merging thread. */
        @Actor
        public void purge(final LLLL_Result result) {
            result.r1 = fixture.purge();
        }

        /** What came of it. */
        @Arbiter
        public void after(final LLLL_Result result) {
            fixture.report(result);
        }
    }

    /** The merging thread against two; on three cores and more. */
    @JCStressTest
    @JCStressMeta(PurgedOrPutOff.class)
    @State
    public static class TwoWriters {
        private final OwnRecordFixture fixture;

        /** Nothing purged yet. */
        public TwoWriters() {
            fixture = new OwnRecordFixture(3).withTombstone();
        }

        /** A writer. */
        @Actor
        public void left() {
            fixture.putLeft();
        }

        /** Another one. */
        @Actor
        public void right() {
            fixture.putRight();
        }

        /** The merging thread. */
        @Actor
        public void purge(final LLLL_Result result) {
            result.r1 = fixture.purge();
        }

        /** What came of it. */
        @Arbiter
        public void after(final LLLL_Result result) {
            fixture.report(result);
        }
    }
}

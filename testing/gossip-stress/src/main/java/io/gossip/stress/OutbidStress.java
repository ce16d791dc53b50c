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
 * Threads that write this node's keys, and the merging thread that is told of a higher life of this node and outbids it:
 * a write lands in the old life and is republished, or in the new one. Each of the three keys is one write of the life
 * that is there in the end. The results are the merging thread's, followed by
 * those of {@code OwnRecordFixture.report}.
 */
public class OutbidStress {
    /** What may come of it. */
    @Outcome(
            id = "SELF_OUTBID true, 6:3, 0, 7",
            expect = Expect.ACCEPTABLE,
            desc = "the new generation has every write")
    @Outcome(
            id = "SELF_OUTBID false, 1:3, 0, 7",
            expect = Expect.ACCEPTABLE,
            desc = "deferred, because a writer held the lock")
    static final class OutbidOrPutOff {
        private OutbidOrPutOff() {}
    }

    /** The merging thread against one that writes twice. */
    @JCStressTest
    @JCStressMeta(OutbidOrPutOff.class)
    @State
    public static class OneWriter {
        private final OwnRecordFixture fixture;

        /** In its first life. */
        public OneWriter() {
            fixture = new OwnRecordFixture(2);
        }

        /** The writer. */
        @Actor
        public void write() {
            fixture.putBoth();
        }

        /** The merging thread. */
        @Actor
        public void outbid(final LLLL_Result result) {
            result.r1 = fixture.outbid();
        }

        /** What came of it. */
        @Arbiter
        public void after(final LLLL_Result result) {
            fixture.report(result);
        }
    }

    /** The merging thread against two; on three cores and more. */
    @JCStressTest
    @JCStressMeta(OutbidOrPutOff.class)
    @State
    public static class TwoWriters {
        private final OwnRecordFixture fixture;

        /** In its first life. */
        public TwoWriters() {
            fixture = new OwnRecordFixture(3);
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
        public void outbid(final LLLL_Result result) {
            result.r1 = fixture.outbid();
        }

        /** What came of it. */
        @Arbiter
        public void after(final LLLL_Result result) {
            fixture.report(result);
        }
    }
}

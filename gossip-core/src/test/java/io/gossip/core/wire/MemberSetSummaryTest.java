package io.gossip.core.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeId;
import org.junit.jupiter.api.Test;

/** Compares the verdict of the summaries with a search for a partition, on sets that are given as bit masks. */
class MemberSetSummaryTest {
    private static final int NODES = 8;

    private static MemberSetSummary summaryOf(final int set) {
        MemberSetSummary summary = MemberSetSummary.EMPTY;
        for (int node = 0; node < NODES; node++) {
            if ((set >> node & 1) != 0) {
                summary = summary.with(Samples.HASH.of(NodeId.of("n" + node)));
            }
        }
        return summary;
    }

    private static boolean hasMajority(final int side, final int set) {
        return 2 * Integer.bitCount(side & set) > Integer.bitCount(set);
    }

    private static boolean canSplit(final int one, final int other) {
        for (int side = 0; side < 1 << NODES; side++) {
            if (hasMajority(side, one) && hasMajority(~side, other)) {
                return true;
            }
        }
        return false;
    }

    @Test
    void shouldAllowDisjointMajoritiesExactlyWhenAPartitionHasThem() {
        for (int one = 0; one < 1 << NODES; one++) {
            final MemberSetSummary summary = summaryOf(one);
            for (int other = 0; other < 1 << NODES; other++) {
                assertEquals(
                        canSplit(one, other),
                        summary.allowsDisjointMajorities(summaryOf(other)),
                        "sets " + one + " and " + other);
            }
        }
    }
}

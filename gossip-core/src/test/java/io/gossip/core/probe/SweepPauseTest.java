package io.gossip.core.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeAddress;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.RecordingTransport.Sent;
import io.gossip.core.membership.Member;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A tenth of the members is silent. That is a reason to check all, unless the packets of this node get lost. */
class SweepPauseTest extends FailureDetectorCase {
    private static final int ANSWERS = 16;
    private static final List<Integer> SILENT = List.of(20, 21, 22, 23, 24, 25, 26, 27, 28, 29);

    /** The first ping to each member is lost, or its answer comes after the second has left. */
    private void answerAfterSecondPing(final boolean isFirstLost) {
        for (int n = 1; n <= ANSWERS; n++) {
            final Member member = parts.member(n);
            accuse(member);
            runUntil(nowMs);
            final Sent first = pingTo(member);
            runUntil(nowMs + 50);
            final Sent second = pingTo(member);
            runUntil(nowMs + (isFirstLost ? 0 : 30));
            answer(isFirstLost ? second : first);
            refute(parts, member);
        }
    }

    /** @return how many members are asked while the silent ones are found, and for a second after that */
    private int asked() {
        SILENT.forEach(n -> accuse(parts.member(n)));
        final Set<NodeAddress> silent = new HashSet<>();
        SILENT.forEach(n -> silent.add(parts.member(n).address()));
        final Set<NodeAddress> asked = new HashSet<>();
        runUntil(nowMs);
        final long endMs = nowMs + 2_000;
        while (nowMs < endMs) {
            for (final Sent packet : parts.transport.take()) {
                asked.add(packet.destination());
                if (!silent.contains(packet.destination())) {
                    answer(packet);
                }
            }
            runUntil(nowMs + 50);
        }
        return asked.size();
    }

    @Test
    void shouldCheckAll() {
        assertEquals(99, asked());
    }

    @Test
    void shouldCheckNobodyElseWhileMostPacketsGetLost() {
        for (int n = 1; n <= ANSWERS; n++) {
            parts.member(n).onPortOpen(Cluster.MS);
        }
        answerAfterSecondPing(true);
        assertEquals(SILENT.size() + 1, asked(), "the silent, and one whose answer shows that this node is heard");
    }

    /** Their answers take longer than the pause before the next ping. */
    @Test
    void shouldCheckAllWhenOnlyFarMembersAnswerLate() {
        for (int n = 1; n <= ANSWERS; n++) {
            putFarAway(parts.member(n));
        }
        answerAfterSecondPing(false);
        assertEquals(99, asked());
    }
}

package io.gossip.core.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Parts;
import io.gossip.core.wire.MemberState;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class MemberRingTest {
    private final Parts parts = new Parts();
    private final MemberTable table = parts.table;

    private List<Member> sortedBy(final Function<Member, Long> position) {
        return table.peers().stream()
                .sorted(Comparator.comparing(position, Long::compareUnsigned))
                .toList();
    }

    @Test
    void shouldStaySortedWhileMembersJoinRestartLeaveAndChangeZones() {
        final Random random = new Random(1);
        for (int step = 0; step < 3_000; step++) {
            final int n = 1 + random.nextInt(30);
            final Member member = parts.member(n);
            final int change = member == null ? -1 : random.nextInt(6);
            switch (change) {
                case 0 -> {
                    table.move(member, Zones.number(random.nextLong() & 3L << 62));
                }
                case 1 -> {
                    // A member that has been removed must not displace its successor.
                    table.tryRemove(member);
                    parts.membership.apply(Cluster.claim(MemberState.ALIVE, n, Cluster.inc(1_000 + step, 0)), true, 0);
                    table.move(member, Zones.number(random.nextLong()));
                }
                case 2 -> {
                    parts.kill(n, member.incarnation(), 0);
                }
                default -> {
                    final MemberState state = change == 3 ? MemberState.LEFT : MemberState.ALIVE;
                    parts.membership.apply(Cluster.claim(state, n, Cluster.inc(1_000 + step, 0)), true, 0);
                }
            }
            assertEquals(sortedBy(Member::hash), table.sortedPeers(false));
            assertEquals(sortedBy(table::placeOf), table.sortedPeers(true));
        }
    }
}

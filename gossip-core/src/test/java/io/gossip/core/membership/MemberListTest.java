package io.gossip.core.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.gossip.NodeStatus;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Parts;
import io.gossip.core.wire.MemberState;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MemberListTest {
    private static final int NODES = 40;

    @Test
    void shouldFindMembersAsTheyWereAtTheSnapshot() {
        assertNull(MemberList.NONE.find(Cluster.id(1)));
        final Parts parts = new Parts().withMembers(5);
        final MemberList first = parts.table.snapshot();
        assertFindsAll(first);

        parts.kill(3, Cluster.inc(1_000, 0), 0);
        final MemberList second = parts.table.snapshot();

        assertFindsAll(second);
        assertEquals(MemberState.DEAD, second.find(Cluster.id(3)).state());
        assertEquals(MemberState.ALIVE, first.find(Cluster.id(3)).state());
    }

    @Test
    void shouldFindNewMembersInLaterListsOnly() {
        final Parts parts = new Parts().withMembers(5);
        final MemberList first = parts.table.snapshot();
        assertFindsAll(first);

        final MemberList second = parts.withMembers(7).table.snapshot();

        assertEquals(7, second.all().size());
        assertFindsAll(second);
        assertNull(first.find(Cluster.id(7)));
    }

    /** The numbers of changes between two lists lie on both sides of {@link MemberList#MAX_PATCHES}. */
    @Test
    void shouldMatchTheTableAndNeverChange() {
        for (long seed = 0; seed < 30; seed++) {
            final Random random = new Random(seed);
            final MemberTable table = new Parts().table;
            MemberList last = table.snapshot();
            List<MemberSnapshot> lastCopy = List.copyOf(last.all());
            for (int step = 0; step < 300; step++) {
                final String where = "seed " + seed + " step " + step;
                final int changes = random.nextInt(random.nextInt(10) == 0 ? 60 : 4);
                for (int i = 0; i < changes; i++) {
                    changeOne(table, 1 + random.nextInt(NODES), random);
                }
                final MemberList next = table.snapshot();
                assertEquals(lastCopy, last.all(), where);
                last = next;
                lastCopy = table.all().stream().map(Member::snapshot).toList();
                assertEquals(lastCopy, next.all(), where);
                assertEquals(lastCopy.stream().filter(MemberSnapshot::counts).count(), next.voterCount(), where);
                // Some lists get no lookup, so that their successors inherit no index.
                if (step % 3 != 0) {
                    assertFindsAll(next);
                }
            }
        }
    }

    private static void assertFindsAll(final MemberList list) {
        for (final MemberSnapshot member : list.all()) {
            assertSame(member, list.find(member.id()));
        }
        assertNull(list.find(Cluster.id(99)));
    }

    private static void changeOne(final MemberTable table, final int node, final Random random) {
        final Member member = table.find(Cluster.hash(node));
        final int kind = random.nextInt(10);
        if (member == null) {
            table.add(new Member(Cluster.alive(node), MemberState.ALIVE, table.nextTurn(), 0));
        } else if (kind == 0) {
            table.tryRemove(member);
        } else if (kind < 4) {
            table.change(member, member::writeOff);
        } else {
            table.report(member, random.nextBoolean() ? NodeStatus.UP : NodeStatus.NOT_IN_QUORUM, 1);
        }
    }
}

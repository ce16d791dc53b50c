package io.gossip.core.spread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeStatus;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Heard;
import io.gossip.core.fixture.Packets;
import io.gossip.core.fixture.Parts;
import io.gossip.core.fixture.RecordingTransport.Sent;
import io.gossip.core.membership.Member;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The other members are remote, and their paths are congested. */
class PathQueuesTest extends BroadcastFixture {
    private static final long START_NS = 5_000 * Cluster.MS;

    private void congest() {
        for (int second = 1; second <= 5; second++) {
            final long roundTripNs = (second <= 3 ? 80 : 880) * Cluster.MS;
            for (final Member member : parts.table.peers()) {
                parts.outbox.flow().onPingAck(member.link(), roundTripNs, second * 1_000L * Cluster.MS);
            }
        }
    }

    private List<Sent> congestAndWrite(final int writes) {
        return congestAndWrite(1, writes);
    }

    private List<Sent> congestAndWrite(final int members, final int writes) {
        begin(members, Parts.PLENTY);
        congest();
        final List<Sent> sent = new ArrayList<>();
        for (int i = 0; i < writes; i++) {
            sent.addAll(write("value-" + i, START_NS + i * Cluster.MS));
        }
        return sent;
    }

    @Test
    void shouldSendTheWaitingWritesAsOneBroadcastWhenTheWindowOpens() {
        final List<Sent> sent = congestAndWrite(100);
        assertTrue(sent.size() < 10, "sent=" + sent.size());

        sent.forEach(packet -> take(packet, START_NS + 100 * Cluster.MS));
        assertEquals(0, broadcaster.openCount());
        assertTrue(broadcaster.isAwaitingOwnAcks());

        final List<Sent> combined = next();
        assertEquals(1, Packets.all(combined, Heard.Share.class).size());
        take(combined.get(0), START_NS + 200 * Cluster.MS);
        assertFalse(broadcaster.isAwaitingOwnAcks());
    }

    @Test
    void shouldSendNothingToAMemberThatFailedWhileItsWritesWaited() {
        congestAndWrite(100);
        parts.kill(1, parts.member(1).incarnation(), START_NS + 100 * Cluster.MS);

        for (int i = 0; i < 100 && broadcaster.deadlineNs() != Long.MAX_VALUE; i++) {
            assertEquals(List.of(), next());
        }

        assertEquals(Long.MAX_VALUE, broadcaster.deadlineNs());
        assertFalse(broadcaster.isAwaitingOwnAcks());
    }

    /** Flow control keeps the windows of only 256 members. */
    @Test
    void shouldLimitTheBroadcastsWhenManyMembersAreCongested() {
        final long lateNs = START_NS + 880 * Cluster.MS;
        congestAndWrite(600, 1).forEach(packet -> take(packet, lateNs));

        int sent = 0;
        for (int i = 0; i < 100; i++) {
            sent += write("later-" + i, lateNs + i * Cluster.MS).size();
        }

        assertTrue(sent < BroadcastSender.MAX_FAN_OUT, "sent=" + sent);
    }

    @Test
    void shouldSendNoCopyToACongestedMemberOfTheFirstRelease() {
        begin(2, Parts.PLENTY);
        parts.table.report(parts.member(1), NodeStatus.UP, 0);
        parts.table.report(parts.member(2), NodeStatus.UP, 0);
        assertEquals(2, write("free", 0).size());

        congest();

        assertEquals(List.of(), write("congested", START_NS));
    }

    @Test
    void shouldLeaveNothingWaitingWhenNoAcknowledgementComes() {
        congestAndWrite(100);

        for (int i = 0; i < 100 && broadcaster.deadlineNs() != Long.MAX_VALUE; i++) {
            next();
        }

        assertEquals(Long.MAX_VALUE, broadcaster.deadlineNs());
        assertFalse(broadcaster.isAwaitingOwnAcks());
    }
}

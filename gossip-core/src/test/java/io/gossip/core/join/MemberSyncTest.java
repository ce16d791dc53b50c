package io.gossip.core.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeStatus;
import io.gossip.StoreLimits;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Heard;
import io.gossip.core.fixture.Packets;
import io.gossip.core.fixture.Parts;
import io.gossip.core.fixture.RecordingTransport.Sent;
import io.gossip.core.membership.Member;
import io.gossip.core.wire.MemberState;
import io.gossip.spi.Lane;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberSyncTest {
    private static final long TICK_NS = 200;

    private final Parts parts = new Parts();
    private final MemberSync sync = new MemberSync(parts.context(), new MassJoinDetector(TICK_NS), TICK_NS);

    @Test
    void shouldSendItselfFirstOthersAsHearsayAndTheSyncLast() {
        parts.withMembers(3);
        parts.kill(2, Cluster.inc(1_000, 0), 0);
        sync.send(Cluster.address(1), true, false);
        final List<Sent> sent = parts.transport.take();
        assertEquals(1, sent.size());
        assertEquals(Lane.RELIABLE, sent.get(0).lane());
        final List<Heard> heard = Packets.read(sent.get(0));
        assertEquals(new Heard.Member(Cluster.alive(0)), heard.get(0));
        assertEquals(
                new Heard.Member(Cluster.claim(MemberState.ALIVE, 1, Cluster.inc(1_000, 0), 0, true)), heard.get(1));
        assertEquals(
                new Heard.Member(Cluster.claim(MemberState.DEAD, 2, Cluster.inc(1_000, 0), 0, true)), heard.get(2));
        assertEquals(new Heard.Sync(true, parts.table.hash()), heard.get(4));
        assertEquals(5, heard.size());
    }

    @Test
    void shouldSpreadALargeTableOverSeveralMessages() {
        final int members = 5_000;
        final Parts large = new Parts(0, 1, members, StoreLimits.defaults()).withMembers(members);
        new MemberSync(large.context(), new MassJoinDetector(TICK_NS), TICK_NS).send(Cluster.address(1), false, false);
        final List<Sent> sent = large.transport.take();
        assertTrue(sent.size() > 1, "messages=" + sent.size());
        final Set<Long> told = new HashSet<>();
        Packets.all(sent, Heard.Member.class)
                .forEach(member -> told.add(member.claim().idHash()));
        assertEquals(members + 1, told.size());
        final List<Heard> last = Packets.read(sent.get(sent.size() - 1));
        assertEquals(new Heard.Sync(false, large.table.hash()), last.get(last.size() - 1));
        assertEquals(1, Packets.all(sent, Heard.Sync.class).size());
    }

    @Test
    void shouldSendAtMostEveryFiveTicksWhenTablesDiffer() {
        parts.withMembers(1);
        sync.onDifference(Cluster.address(1), 0);
        assertEquals(1, parts.transport.take().size());
        sync.onDifference(Cluster.address(1), 5 * TICK_NS - 1);
        assertEquals(0, parts.transport.take().size());
        sync.onDifference(Cluster.address(1), 5 * TICK_NS);
        assertEquals(1, parts.transport.take().size());
    }

    @Test
    void shouldRequestOneTablePerTickWhenManyMembersAreUnknown() {
        final var sender = parts.withMembers(1).table.all().get(0);
        for (int i = 0; i < 100; i++) {
            assertEquals(i == 15, sync.onUnknownMember(sender, i));
        }
        assertFalse(sync.onUnknownMember(sender, 2 * TICK_NS));

        assertEquals(
                List.of(new Heard.Sync(true, parts.table.hash())),
                Packets.all(parts.transport.take(), Heard.Sync.class));
    }

    @Test
    void shouldCheckThePathOnlyWhenThreeShortTablesInARowAreUnanswered() {
        final Member peer = parts.withMembers(1).member(1);
        final List<Member> checked = new ArrayList<>();
        parts.outbox.lossListener((member, _) -> checked.add(member));
        missReplies(2);
        sync.onReply(peer);
        missReplies(2);
        assertEquals(List.of(), checked);

        missReplies(1);

        assertEquals(List.of(peer), checked);
    }

    private void missReplies(final int count) {
        for (int i = 0; i < count; i++) {
            sync.send(Cluster.address(1), true, false);
            final long dueNs = sync.deadlineNs();
            parts.outbox.at(dueNs);
            sync.run(dueNs);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, RELIABLE", "1, BEST_EFFORT"})
    void shouldSendFragmentsWhenStreamsAreLostAndThePeerCanReadThem(final int schemaVersion, final Lane lane) {
        final Member peer = parts.withMembers(1).member(1);
        parts.table.report(peer, NodeStatus.UP, schemaVersion);
        peer.link().onStreamsChecked(true, 0);

        sync.send(peer.address(), false, false);

        assertEquals(
                List.of(lane), parts.transport.take().stream().map(Sent::lane).toList());
    }

    @Test
    void shouldSpeakOfItselfAsLeftWhenLeaving() {
        parts.identity.sayGoodbye();
        sync.send(Cluster.address(1), false, false);
        final Heard first = Packets.read(parts.transport.take().get(0)).get(0);
        assertEquals(MemberState.LEFT, ((Heard.Member) first).claim().state());
        assertFalse(((Heard.Member) first).claim().hearsay());
    }

    @Test
    void shouldSendOnlyAbsentMembersToAPeerWithTheSamePresentOnes() {
        parts.withMembers(3);
        parts.kill(2, Cluster.inc(1_000, 0), 0);
        sync.onRequest(parts.member(1), parts.table.hash(), 0);
        assertEquals(
                List.of(
                        new Heard.Member(Cluster.alive(0)),
                        new Heard.Member(Cluster.claim(MemberState.DEAD, 2, Cluster.inc(1_000, 0), 0, true)),
                        new Heard.Sync(false, parts.table.hash())),
                Packets.read(parts.transport.take().get(0)));
    }
}

package io.gossip.core.spread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Generation;
import io.gossip.NodeStatus;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Heard;
import io.gossip.core.fixture.Packets;
import io.gossip.core.fixture.Parts;
import io.gossip.core.flow.SendLimits;
import io.gossip.core.membership.Member;
import io.gossip.store.ChunkBuffer;
import io.gossip.store.MergeOutcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Members with odd numbers are of an older release. {@code ReleasedDisasterTest} shows what it brings them. */
class RelayPolicyTest extends BroadcastFixture {
    private static final int MANY = 128;
    private static final Generation LIFE = Cluster.life(Cluster.FIRST_COUNTER);

    private void beginMixed(final int suspects) {
        begin(MANY, Parts.PLENTY);
        for (int n = 1; n <= MANY; n++) {
            parts.table.report(parts.member(n), NodeStatus.UP, SendLimits.ADAPTIVE_SCHEMA_VERSION - n % 2);
        }
        for (int n = 0; n < suspects; n++) {
            parts.membership.suspect(parts.member(MANY - n), NOW_NS);
        }
    }

    private long olderRelays() {
        return write("v", NOW_NS).stream()
                .filter(packet -> !target(packet).knowsSchema(SendLimits.ADAPTIVE_SCHEMA_VERSION))
                .count();
    }

    @Test
    void shouldHandRangesToOlderMembersOnlyWhileFewAreSuspected() {
        beginMixed(RelayPolicy.MANY_SUSPECTS - 1);
        assertTrue(olderRelays() > 0);
        beginMixed(RelayPolicy.MANY_SUSPECTS);
        assertEquals(0, olderRelays());
    }

    @Test
    void shouldTakeOverOnlyForOlderMembersWhileManyAreSuspected() {
        beginMixed(RelayPolicy.MANY_SUSPECTS - 1);
        assertFalse(broadcaster.takesOver(Cluster.hash(1), NOW_NS));
        beginMixed(RelayPolicy.MANY_SUSPECTS);
        assertTrue(broadcaster.takesOver(Cluster.hash(1), NOW_NS));
        assertFalse(broadcaster.takesOver(Cluster.hash(2), NOW_NS));
        assertFalse(broadcaster.takesOver(Cluster.hash(MANY + 1), NOW_NS), "no member");
    }

    /** A write of that member is here. */
    private void receive(final int owner) {
        final ChunkBuffer chunk = ChunkBuffer.unlimited()
                .begin(Cluster.hash(owner), Cluster.FIRST_COUNTER, LIFE.nonce(), 0, 1, 0, 0)
                .set(1, "key", new byte[] {1});
        chunk.end(1);
        assertEquals(MergeOutcome.PUBLISHED, parts.store.replica().merge(chunk));
    }

    private int sharesSent() {
        broadcaster.run(NOW_NS);
        return Packets.all(parts.transport.take(), Heard.Share.class).size();
    }

    /** The share is for a range of one. */
    @ParameterizedTest(name = "from member {0} with token {1}")
    @CsvSource({"1, 0, 8", "1, 1, 1", "2, 0, 1"})
    void shouldHandOnToAllWhatComesFromItsOwnerButForDetours(final int sender, final int token, final int count) {
        beginMixed(RelayPolicy.MANY_SUSPECTS);
        receive(1);
        final BroadcastReceiver writes = new BroadcastReceiver(broadcaster, parts.store.replica(), parts.table);
        writes.beginPacket();
        writes.onRange(false, Cluster.hash(4), Cluster.hash(4), token);
        writes.onWrite(
                Cluster.hash(1),
                Cluster.HASH.ofLife(Cluster.FIRST_COUNTER, LIFE.nonce()),
                1,
                false,
                Cluster.hash(sender),
                NOW_NS);
        assertEquals(count, sharesSent());
    }

    /** After a partition one comparison brings many. */
    @Test
    void shouldTakeOverEightWritesAtOnceAtMost() {
        beginMixed(RelayPolicy.MANY_SUSPECTS);
        for (int owner = 1; owner < 40; owner += 2) {
            receive(owner);
            broadcaster.onBroadcastMissed(Cluster.hash(owner), NOW_NS);
        }
        assertEquals(8 * BroadcastSender.MAX_FAN_OUT, sharesSent());
    }

    /** Then every record is new, and would go from each node to all. */
    @Test
    void shouldNotTakeOverWhileMembersJoin() {
        beginMixed(RelayPolicy.MANY_SUSPECTS);
        broadcaster.onJoined(NOW_NS);
        assertFalse(broadcaster.takesOver(Cluster.hash(1), NOW_NS));
    }

    @Test
    void shouldEndSoonAfterTheSuspicions() {
        beginMixed(RelayPolicy.MANY_SUSPECTS);
        final RelayPolicy relays =
                new RelayPolicy(parts.table, parts.outbox.flow().peers());
        final Member older = parts.member(1);
        assertTrue(relays.isOverloaded(older, NOW_NS));
        parts.kill(MANY, parts.member(MANY).incarnation(), NOW_NS);
        assertTrue(relays.isOverloaded(older, NOW_NS + RelayPolicy.LASTS_NS - 1));
        assertFalse(relays.isOverloaded(older, NOW_NS + RelayPolicy.LASTS_NS));
    }
}

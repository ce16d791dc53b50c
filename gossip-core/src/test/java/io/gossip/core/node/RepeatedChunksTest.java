package io.gossip.core.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Generation;
import io.gossip.MembershipMode;
import io.gossip.core.antientropy.MergeLimiter;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Heard;
import io.gossip.core.fixture.Packets;
import io.gossip.core.fixture.Parts;
import io.gossip.core.fixture.RecordingTransport.Sent;
import io.gossip.core.wire.JoinRequest;
import io.gossip.spi.Lane;
import io.gossip.spi.NioBuffer;
import io.gossip.store.ChunkSink;
import io.gossip.store.EntryKind;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One packet with as many chunks of one owner as it has room for: each publish would copy the whole record. */
class RepeatedChunksTest {
    private static final Generation LIFE = Cluster.inc(Cluster.FIRST_COUNTER, 0).generation();

    private final Net net = new Net();
    private final Net.Peer own = net.startCredulous(
            0, Cluster.config(0).membershipMode(MembershipMode.OPEN).build());
    private final Parts other = new Parts(1, 1);

    private List<Sent> say(final Lane lane) {
        other.outbox.send(lane, Cluster.address(0));
        return net.hear(own, other.transport.take());
    }

    private void join(final int n) {
        final Parts member = new Parts(n, n);
        member.outbox
                .packet()
                .tryJoin(new JoinRequest(
                        77,
                        Cluster.id(n),
                        Cluster.address(n),
                        Cluster.inc(Cluster.FIRST_COUNTER, 0),
                        0,
                        "orders",
                        "v1"));
        member.outbox.send(Lane.BEST_EFFORT, Cluster.address(0));
        net.hear(own, member.transport.take());
    }

    /** Adds one write of one key. @return whether there was room */
    private boolean tryAdd(final int owner, final long version, final long target) {
        final NioBuffer key = NioBuffer.wrapping(new byte[] {'k', (byte) ('a' + version % 26)});
        final ChunkSink sink = other.outbox.currentBulk().chunkSink();
        if (!sink.tryBegin(Cluster.hash(owner), LIFE.counter(), LIFE.nonce(), version - 1, target, 0, 0)) {
            return false;
        }
        if (!sink.tryAdd(version, EntryKind.SET, key, 0, 2, key, 0, 0)) {
            sink.abort();
            return false;
        }
        sink.end(version);
        return true;
    }

    private long version(final int n) {
        return own.node.store().localNodeInfo(Cluster.id(n)).version();
    }

    private static List<Long> pulled(final List<Sent> answers) {
        return Packets.all(answers, Heard.Digest.class).stream()
                .flatMap(digest -> digest.exactOwners().stream())
                .toList();
    }

    @Test
    void shouldAskForAllThatIsLeftWhenAPacketChangesOneRecordTimeAfterTime() {
        join(1);
        other.outbox.bulk();
        long written = 0;
        while (tryAdd(1, written + 1, written + 1)) {
            written++;
        }
        assertTrue(written > 1_000, "written=" + written);

        final List<Sent> answers = say(Lane.RELIABLE);

        assertEquals(MergeLimiter.FREE, version(1));
        assertEquals(List.of(Cluster.hash(1)), pulled(answers));
    }

    @Test
    void shouldTakeEachOwnersChunkHoweverManyThereAre() {
        final int owners = 40;
        other.outbox.bulk();
        for (int n = 1; n <= owners; n++) {
            join(n);
            assertTrue(tryAdd(n, 1, 1));
        }
        final List<Sent> answers = say(Lane.RELIABLE);
        for (int n = 1; n <= owners; n++) {
            assertEquals(1, version(n), "n=" + n);
        }
        assertEquals(List.of(), pulled(answers));
    }

    @Test
    void shouldStageNoOwnersPartsTimeAfterTime() {
        join(1);
        other.outbox.bulk();
        long written = 0;
        while (written < 1_000 && tryAdd(1, written + 1, 2_000)) {
            written++;
        }
        final List<Sent> answers = say(Lane.RELIABLE);
        assertEquals(0, version(1));
        assertEquals(List.of(Cluster.hash(1)), pulled(answers));
    }
}

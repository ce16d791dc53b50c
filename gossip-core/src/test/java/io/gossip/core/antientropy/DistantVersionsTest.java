package io.gossip.core.antientropy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Heard;
import io.gossip.core.fixture.Packets;
import io.gossip.core.fixture.Parts;
import io.gossip.core.membership.Member;
import io.gossip.store.ChunkBuffer;
import io.gossip.store.MergeOutcome;
import io.gossip.store.Replica;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rows of digests and ids of rumors have 32 bits of a version. An owner passes that in some years, or in hours when it hurries. */
class DistantVersionsTest {
    private static final int OWNER = 77;
    private static final long LIFE = Cluster.FIRST_COUNTER;

    private static void put(final Replica replica, final long version) {
        final long nonce = Cluster.life(LIFE).nonce();
        replica.hold(Cluster.id(OWNER));
        replica.heard(Cluster.id(OWNER), LIFE, nonce, Math.max(version, 1L << 34));
        final ChunkBuffer chunk = ChunkBuffer.unlimited()
                .begin(Cluster.hash(OWNER), LIFE, nonce, 0, version, 0, 0)
                .set(version, "key", new byte[] {1});
        chunk.end(version);
        assertEquals(MergeOutcome.PUBLISHED, replica.merge(chunk));
    }

    @ParameterizedTest
    @ValueSource(
            longs = {1, Integer.MAX_VALUE, 1L << 31, (1L << 31) + 1, (1L << 32) - 1, (1L << 32) + 1, (3L << 32) - 5})
    void shouldBringReplicasTogetherHoweverFarApartTheyAre(final long distance) {
        for (final long first : new long[] {1, (1L << 31) - 1, 1L << 31, (1L << 32) - 1}) {
            for (final int owners : new int[] {0, 150}) {
                final Exchange exchange = new Exchange(2, 1);
                for (int i = 0; i < owners; i++) {
                    exchange.holdEverywhere(Cluster.id(1_000 + i));
                }
                put(exchange.nodes.get(0).replica(), first);
                put(exchange.nodes.get(1).replica(), first + distance);
                assertFalse(exchange.isEqual());
                exchange.reconcile(12, 0);
            }
        }
    }

    /** In no comparison do such two differ. */
    @ParameterizedTest
    @ValueSource(longs = {-(1L << 32), 1L << 32, 5L << 32})
    void shouldAskTheOwnerWhenItsWordDiffersInTheUpperHalfOnly(final long distance) {
        final Parts parts = new Parts().withMembers(3);
        final Pulls pulls = new Pulls(parts.store.replica(), parts.outbox, Exchange.TICK_NS, 1_000);
        final AntiEntropy antiEntropy = new AntiEntropy(
                Exchange.partsOf(parts), pulls, Exchange.bulkSenderOf(parts), Exchange.TICK_NS, PathDoubts.NONE);
        parts.membership.apply(Cluster.alive(OWNER), true, 0);
        final Member owner = parts.member(OWNER);
        final long version = (1L << 32) + 9;
        put(parts.store.replica(), version);
        final long nonce = Cluster.life(LIFE).nonce();
        antiEntropy.onOwnWord(owner, LIFE, nonce, version, 0);
        antiEntropy.onOwnWord(owner, LIFE, nonce, version + 1, 0);
        antiEntropy.onOwnWord(owner, LIFE + 1, nonce, version + distance, 0);
        pulls.flush(owner);
        assertTrue(parts.transport.take().isEmpty());
        antiEntropy.onOwnWord(owner, LIFE, nonce, version + distance, 0);
        pulls.flush(owner);
        final List<Heard.Digest> asked = Packets.all(parts.transport.take(), Heard.Digest.class);
        assertEquals(List.of(Cluster.hash(OWNER)), asked.get(0).exactOwners());
    }
}

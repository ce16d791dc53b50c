package io.gossip.core.node;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Parts;
import io.gossip.core.membership.Member;
import io.gossip.store.ChunkBuffer;
import io.gossip.store.ChunkFlags;
import org.junit.jupiter.api.Test;

class ZoneWatchTest {
    private final Parts parts = new Parts().withMembers(1);
    private final ZoneWatch zones = new ZoneWatch(parts.store, parts.identity, parts.table);
    private final Member member = parts.member(1);

    private void merge(final long fromVersionExclusive, final int flags) {
        final long version = fromVersionExclusive + 1;
        final ChunkBuffer chunk = ChunkBuffer.unlimited()
                .begin(member.hash(), Cluster.FIRST_COUNTER, 1, fromVersionExclusive, 2, 0, flags)
                .set(version, "key" + version, new byte[1]);
        chunk.end(version);
        parts.store.replica().merge(chunk);
        zones.look(member);
    }

    @Test
    void shouldKnowThatAMemberHasNoZoneOnlyWhenItsWholeRecordHasArrived() {
        zones.look(member);
        assertFalse(member.isZoneKnown());

        merge(0, ChunkFlags.RESET);
        assertFalse(member.isZoneKnown());

        merge(1, 0);
        assertTrue(member.isZoneKnown());
    }
}

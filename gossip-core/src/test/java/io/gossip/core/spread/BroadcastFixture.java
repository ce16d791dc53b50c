package io.gossip.core.spread;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.StoreKey;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Heard;
import io.gossip.core.fixture.Packets;
import io.gossip.core.fixture.Parts;
import io.gossip.core.fixture.RecordingTransport.Sent;
import io.gossip.core.flow.SendLimits;
import io.gossip.core.membership.Member;
import io.gossip.core.task.TimedTask;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.List;

/** A node that writes, and its members. */
abstract class BroadcastFixture {
    static final StoreKey<String> KEY = StoreKey.utf8("k");
    static final long NOW_NS = -3;
    static final int MEMBERS = 20;
    static final long CEILING_NS = 250 * Cluster.MS;

    Parts parts;
    RumorQueue rumorQueue;
    Broadcaster broadcaster;

    void begin(final int members, final SendLimits budgets) {
        parts = new Parts(0, 42, budgets).withMembers(members);
        rumorQueue = new RumorQueue(parts.table::presentCount);
        final Rumors rumors = new Rumors(
                Cluster.intervals(),
                true,
                rumorQueue,
                parts.news,
                parts.sampler,
                parts.outbox,
                parts.store.replica(),
                parts.identity.hash());
        broadcaster = new Broadcaster(
                parts.table,
                parts.identity.hash(),
                parts.outbox,
                parts.store.replica(),
                rumors,
                parts.random,
                CEILING_NS,
                Duration.ZERO);
    }

    List<Sent> write(final String value, final long nowNs) {
        return write(KEY, value, nowNs);
    }

    List<Sent> write(final StoreKey<String> key, final String value, final long nowNs) {
        final long before = parts.store.self().version();
        parts.store.self().put(key, value);
        parts.outbox.at(nowNs);
        broadcaster.onPublish(parts.identity.hash(), before, false, nowNs);
        broadcaster.spread(parts.identity.hash(), nowNs);
        broadcaster.run(nowNs);
        return parts.transport.take();
    }

    static Heard.Share share(final Sent packet) {
        return Packets.all(List.of(packet), Heard.Share.class).get(0);
    }

    Member target(final Sent packet) {
        return parts.table.peers().stream()
                .filter(member -> member.address().equals(packet.destination()))
                .findFirst()
                .orElseThrow();
    }

    /** The member that was handed a share answers. */
    void take(final Sent packet, final long nowNs) {
        broadcaster.onTaken(target(packet), Lane.BEST_EFFORT, share(packet).token(), nowNs);
    }

    /** Lets time pass until the relay wants to run, and returns what it sends. */
    List<Sent> next() {
        final long nowNs = broadcaster.deadlineNs();
        assertNotEquals(TimedTask.NEVER, nowNs);
        parts.outbox.at(nowNs);
        broadcaster.run(nowNs);
        assertTrue(broadcaster.deadlineNs() > nowNs);
        return parts.transport.take();
    }
}

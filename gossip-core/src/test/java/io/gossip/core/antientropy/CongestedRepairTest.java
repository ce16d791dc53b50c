package io.gossip.core.antientropy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.StoreKey;
import io.gossip.core.finding.Findings;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Parts;
import io.gossip.core.flow.FlowControl;
import io.gossip.core.membership.Member;
import io.gossip.core.probe.Pinger;
import io.gossip.core.send.Outbox;
import io.gossip.core.wire.PacketRoom;
import io.gossip.spi.NioBuffer;
import io.gossip.store.OwnerDigest;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests and their answers are sent on a congested path, and an error does not end a transfer. */
class CongestedRepairTest {
    private static final long TICK_NS = Exchange.TICK_NS;

    private final Parts parts = new Parts().withMembers(100);
    private final Pulls pulls = new Pulls(parts.store.replica(), parts.outbox, TICK_NS, 1_000);
    private final Member peer = parts.member(1);
    private long nowNs;

    private void congest() {
        for (int i = 0; i < 13; i++) {
            nowNs += 1_000 * Cluster.MS;
            parts.outbox.at(nowNs);
            parts.outbox.flow().onPingAck(peer.link(), (i < 3 ? 80 : 880) * Cluster.MS, nowNs);
        }
        assertTrue(parts.outbox.isCongested(peer));
    }

    private OwnerDigest nothingOfOwnRecord() {
        return new OwnerDigest().setNothing(parts.identity.hash());
    }

    @Test
    void shouldSendEveryPullAndRepeatItOnlyAfterARoundTrip() {
        congest();
        for (int owner = 2; owner <= 100; owner++) {
            pulls.want(Cluster.hash(owner), nowNs);
            pulls.flush(peer);
            assertEquals(1, parts.transport.take().size());
        }

        pulls.want(Cluster.hash(2), nowNs + 800 * Cluster.MS);
        pulls.flush(peer);
        assertEquals(List.of(), parts.transport.take());

        pulls.want(Cluster.hash(2), nowNs + 3_100 * Cluster.MS);
        pulls.flush(peer);
        assertEquals(1, parts.transport.take().size());
    }

    @Test
    void shouldSendEveryAnswer() {
        congest();
        parts.store.self().put(StoreKey.utf8("key"), "value");
        final DeltaSender sender = new DeltaSender(
                parts.store.replica(), parts.outbox, Exchange.bulkSenderOf(parts), pulls, PathDoubts.NONE, parts.table);
        for (int i = 0; i < 100; i++) {
            sender.begin(peer, nowNs);
            sender.add(nothingOfOwnRecord());
            sender.end();
            assertEquals(1, parts.transport.take().size());
        }
    }

    /** The peer is behind this node, so its reply would not bring the write. */
    @Test
    void shouldPullAWriteAtOnceWhenASlowPeerHasJustBeenToldOfItsOwner() {
        final long owner = parts.identity.hash();
        parts.store.self().put(StoreKey.bytes("key"), new byte[3_000]);
        congest();
        assertTrue(parts.outbox.flow().peers().isThrottled(peer.link(), nowNs));
        final DeltaSender sender = new DeltaSender(
                parts.store.replica(), parts.outbox, Exchange.bulkSenderOf(parts), pulls, PathDoubts.NONE, parts.table);
        for (int offer = 0; offer < 2; offer++) {
            sender.begin(peer, nowNs);
            sender.onUnsolicited();
            sender.add(nothingOfOwnRecord());
            sender.end();
            pulls.flush(peer);
        }
        assertEquals(1, parts.transport.take().size(), "one announcement in a tick");

        pulls.want(owner, nowNs + 1);
        pulls.flush(parts.member(2));

        assertEquals(1, parts.transport.take().size());
    }

    private boolean startsPathCheck() {
        final PathCheck check = new PathCheck(
                parts.context(),
                new Pinger(parts.probeParts(), TICK_NS),
                new Findings(),
                parts.identity.hash(),
                TICK_NS);
        check.onAskedInVain(peer, nowNs);
        return check.deadlineNs() == nowNs;
    }

    /** The long packets of a check would take the room of the records that are late. Missing acks may be due to a path fault. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCheckThePathOfAThrottledLocalPeerOnlyIfItsAcksAreNotDelayed(final boolean isDelayed) {
        final FlowControl flow = parts.outbox.flow();
        flow.onPingAck(peer.link(), Cluster.MS, nowNs);
        for (int i = 0; i < 100; i++) {
            nowNs += 10 * Cluster.MS;
            flow.onPingAck(parts.member(2).link(), Cluster.MS, nowNs);
            flow.onBroadcastTimeout(peer.link(), nowNs);
        }
        flow.onPingAck(peer.link(), (isDelayed ? 400 : 1) * Cluster.MS, nowNs);

        assertTrue(flow.peers().isThrottled(peer.link(), nowNs));
        assertEquals(!isDelayed, startsPathCheck());
    }

    /** The timeout can rise to seconds for a moment, and each probe would double it. */
    @Test
    void shouldNotBackOffBeyondTheTimeoutOfAStreamWhenAnswersHaveBeenLate() {
        final long lateNs = 2_500 * Cluster.MS;
        final BulkSender bulk = new BulkSender(
                parts.context(), parts.probeParts().ownWord(), member -> lateNs, PathDoubts.NONE, TICK_NS);
        parts.store.self().put(StoreKey.bytes("key"), new byte[3_000]);
        bulk.request(peer, nothingOfOwnRecord(), 0);
        bulk.run(0);

        for (int probe = 0; probe < BulkSender.MAX_ATTEMPTS; probe++) {
            nowNs = bulk.deadlineNs();
            bulk.run(nowNs);
            assertEquals(lateNs, bulk.deadlineNs() - nowNs);
        }
    }

    /** The error stands for a full heap, to which the buffer cannot move either. */
    @Test
    void shouldResumeATransferWhenAnErrorHasInterruptedAMessage() {
        final AtomicBoolean fails = new AtomicBoolean(true);
        final Outbox outbox = new Outbox(
                Cluster.HASH.clusterHash(),
                parts.identity.hash(),
                100_000,
                PacketRoom.shared(length -> {
                    if (fails.getAndSet(false)) {
                        throw new InternalError("no memory");
                    }
                    return NioBuffer.allocateDirect(length);
                }),
                Parts.PLENTY,
                () -> false,
                parts.transport,
                parts.counters);
        final BulkSender bulk = new BulkSender(
                parts.context(outbox), parts.probeParts().ownWord(), member -> TICK_NS, PathDoubts.NONE, TICK_NS);
        parts.store.self().put(StoreKey.bytes("key"), new byte[20_000]);
        bulk.request(peer, nothingOfOwnRecord(), 0);
        assertThrows(InternalError.class, () -> bulk.run(0));

        bulk.request(peer, nothingOfOwnRecord(), TICK_NS);
        bulk.run(TICK_NS);

        assertTrue(bulk.isSendingTo(peer));
    }
}

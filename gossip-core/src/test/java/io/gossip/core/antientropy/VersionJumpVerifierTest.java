package io.gossip.core.antientropy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.StoreLimits;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Heard;
import io.gossip.core.fixture.Packets;
import io.gossip.core.fixture.Parts;
import io.gossip.core.fixture.RecordingTransport.Sent;
import io.gossip.core.flow.SendLimits;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.Reaper;
import io.gossip.core.probe.PingKind;
import io.gossip.core.probe.Pinger;
import io.gossip.store.ChunkBuffer;
import io.gossip.store.ChunkFlags;
import io.gossip.store.MergeOutcome;
import io.gossip.store.OwnerSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rule J where the owner can be asked: nothing is merged before it has spoken, all is when it has. */
class VersionJumpVerifierTest {
    private static final long TICK_NS = 200 * Cluster.MS;
    private static final int JUMP = 10;
    private static final int MANY = 300;

    private final Parts parts = new Parts(
                    0,
                    42,
                    Parts.MAX_MEMBERS,
                    StoreLimits.defaults().withMaxVersionJump(JUMP).withMaxValueLength(1 << 20))
            .withMembers(MANY);
    private final Pulls pulls = new Pulls(parts.store.replica(), parts.outbox, TICK_NS, 1_000);
    private final Pinger pinger = new Pinger(parts.probeParts(), 400 * Cluster.MS);
    private final List<Member> checked = new ArrayList<>();
    private final VersionJumpVerifier versionJumps = versionJumps(parts, pinger, pulls);

    private VersionJumpVerifier versionJumps(final Parts parts, final Pinger pinger, final Pulls pulls) {
        return new VersionJumpVerifier(parts.context(), pinger, pulls, (owner, nowNs) -> checked.add(owner), TICK_NS);
    }

    private static ChunkBuffer chunk(final int owner, final long counter, final long to, final byte[] value) {
        final ChunkBuffer chunk = ChunkBuffer.unlimited()
                .begin(Cluster.hash(owner), counter, Cluster.life(counter).nonce(), 0, to, 0, 0)
                .set(to, "key", value);
        chunk.end(to);
        return chunk;
    }

    private static ChunkBuffer chunk(final int owner, final long to) {
        return chunk(owner, Cluster.FIRST_COUNTER, to, new byte[] {1});
    }

    private boolean comes(final ChunkBuffer chunk, final long nowNs) {
        assertEquals(MergeOutcome.REFUSED, parts.store.replica().merge(chunk));
        return versionJumps.tryClear(chunk, nowNs);
    }

    private List<Heard.Ping> pings() {
        return Packets.all(parts.transport.take(), Heard.Ping.class);
    }

    /** As an ack does: the word first, then the answer. */
    private void answer(final int owner, final Heard.Ping ping, final long version, final long nowNs) {
        parts.store
                .replica()
                .heard(
                        Cluster.id(owner),
                        Cluster.FIRST_COUNTER,
                        Cluster.life(Cluster.FIRST_COUNTER).nonce(),
                        version);
        assertEquals(PingKind.REQUEST, PingKind.of(ping.sequence()));
        pinger.onAck(ping.sequence(), nowNs);
    }

    private long shown(final int owner) {
        final OwnerSnapshot snapshot = parts.store.reader().snapshot(Cluster.id(owner));
        return snapshot == null ? 0 : snapshot.version();
    }

    @Test
    void shouldMergeAllThatWasSaidWhenTheOwnerBearsItOut() {
        assertTrue(comes(chunk(1, 40), 0));
        assertTrue(comes(chunk(1, 41), 1));
        assertEquals(0, shown(1));
        final List<Heard.Ping> asked = pings();
        assertEquals(1, asked.size(), "one question");
        answer(1, asked.get(0), 41, 2);
        assertEquals(41, shown(1));
        versionJumps.run(TICK_NS);
        assertEquals(VersionJumpVerifier.NEVER, versionJumps.deadlineNs(), "nothing is left");
    }

    @Test
    void shouldKeepVerifyingWhenAChunkThatFollowsThePingIsAheadOfTheAck() {
        assertTrue(comes(chunk(1, 40), 0));
        final Heard.Ping ping = pings().get(0);
        assertTrue(comes(chunk(1, 80), 1));

        answer(1, ping, 40, 2);

        assertEquals(40, shown(1));
        pulls.retry(parts.member(200), TICK_NS);
        assertEquals(
                List.of(Cluster.hash(1)),
                Packets.all(parts.transport.take(), Heard.Digest.class).get(0).exactOwners());
        assertTrue(comes(chunk(1, 80), TICK_NS));
        answer(1, pings().get(0), 80, TICK_NS);
        assertEquals(80, shown(1));
    }

    /** The value of the first chunk fits the buffer, but not together with the overhead of its entry. */
    @Test
    void shouldStayWithinItsBufferWhenAChunkAlmostFits() {
        assertTrue(comes(chunk(1, Cluster.FIRST_COUNTER, 40, new byte[(1 << 20) - 10]), 0));
        pings();

        assertTrue(comes(chunk(2, 40), 0));

        answer(2, pings().get(0), 40, 1);
        assertEquals(40, shown(2));
    }

    @Test
    void shouldAskOnceInAWhileWhenTheOwnerDeniesIt() {
        assertTrue(comes(chunk(1, 1_000), 0));
        answer(1, pings().get(0), 5, 1);
        assertEquals(0, shown(1));
        int asked = 0;
        for (int tick = 1; tick <= 500; tick++) {
            if (versionJumps.deadlineNs() <= tick * TICK_NS) {
                versionJumps.run(tick * TICK_NS);
            }
            comes(chunk(1, 1_000 + tick), tick * TICK_NS);
            for (final Heard.Ping ping : pings()) {
                asked++;
                answer(1, ping, 5, tick * TICK_NS);
            }
        }
        assertEquals(10, asked, "in 100 s");
        assertEquals(0, shown(1));
        assertEquals(MergeOutcome.PUBLISHED, parts.store.replica().merge(chunk(1, 15)), "the truth needs no question");
    }

    @Test
    void shouldAskAgainWhenThereWasNoAnswer() {
        comes(chunk(1, 40), 0);
        for (int i = 1; i <= 3; i++) {
            assertEquals(1, pings().size());
            pinger.run(i * 400L * Cluster.MS);
        }
        assertEquals(List.of(), pings());
        assertTrue(comes(chunk(1, 40), 1_300 * Cluster.MS));
        answer(1, pings().get(0), 40, 1_301 * Cluster.MS);
        assertEquals(40, shown(1));
    }

    @Test
    void shouldLookForARelayWhenTheOwnerDoesNotAnswer() {
        comes(chunk(1, 40), 0);
        for (int i = 1; i <= 3; i++) {
            pinger.run(i * 400L * Cluster.MS);
        }
        assertEquals(List.of(parts.member(1)), checked);
    }

    @Test
    void shouldAskAndTrustOnlyTheRelayWhenTheOwnerAnswersThroughIt() {
        assertFalse(versionJumps.tryTrustSender(chunk(1, 40), Cluster.hash(2)));
        parts.member(1).link().onRelayed(Cluster.hash(2));

        assertFalse(versionJumps.tryTrustSender(chunk(1, 1_000), Cluster.hash(3)));
        assertTrue(comes(chunk(1, 1_000), 0));
        assertEquals(0, shown(1));
        assertEquals(
                List.of(Cluster.address(1), Cluster.address(2)),
                parts.transport.take().stream().map(Sent::destination).toList());

        assertFalse(versionJumps.tryTrustSender(chunk(1, Cluster.FIRST_COUNTER + 1, 40, new byte[1]), Cluster.hash(2)));
        assertTrue(versionJumps.tryTrustSender(chunk(1, 40), Cluster.hash(2)));
        assertEquals(MergeOutcome.PUBLISHED, parts.store.replica().merge(chunk(1, 40)));
        assertEquals(MergeOutcome.REFUSED, parts.store.replica().merge(chunk(1, 1_000)));
    }

    private void forget(final int owner) {
        new Reaper(parts.table, parts.gone, 1, parts.events).forget(parts.member(owner));
        parts.store.replica().release(Cluster.id(owner));
    }

    /** Nobody is there by that name any more, and whoever comes by it may be elsewhere. */
    @Test
    void shouldNotAskWhoWasForgottenWhileItWaited() {
        for (int owner = 1; owner <= MANY; owner++) {
            comes(chunk(owner, 40), 0);
        }
        final List<Heard.Ping> asked = pings();
        assertTrue(asked.size() < MANY, "asked=" + asked.size());
        for (int owner = asked.size() + 1; owner < MANY; owner++) {
            forget(owner);
        }
        answer(1, asked.get(0), 40, 1);
        versionJumps.run(TICK_NS);
        assertEquals(
                List.of(Cluster.address(MANY)),
                parts.transport.take().stream().map(Sent::destination).toList());
    }

    @Test
    void shouldPullNothingOfWhoWasForgottenWhileItWasAsked() {
        comes(chunk(1, Cluster.FIRST_COUNTER, 40, new byte[1 << 20]), 0);
        final Heard.Ping ping = pings().get(0);
        forget(1);
        pinger.onAck(ping.sequence(), 1);
        pulls.retry(parts.member(200), TICK_NS);
        assertEquals(List.of(), parts.transport.take());
    }

    @Test
    void shouldPullWhatIsTooMuchToBeKept() {
        for (int owner = 1; owner <= 20; owner++) {
            comes(chunk(owner, Cluster.FIRST_COUNTER, 40, new byte[100_000]), 0);
        }
        final List<Heard.Ping> asked = pings();
        assertEquals(20, asked.size());
        for (int i = 0; i < 20; i++) {
            answer(i + 1, asked.get(i), 40, 1);
        }
        final long kept = Stream.iterate(1, i -> i + 1)
                .limit(20)
                .filter(owner -> shown(owner) == 40)
                .count();
        assertEquals(10, kept, "a mebibyte of them");
        pulls.retry(parts.member(200), TICK_NS);
        final List<Long> pulled = Packets.all(parts.transport.take(), Heard.Digest.class).stream()
                .flatMap(digest -> digest.exactOwners().stream())
                .toList();
        assertEquals(10, pulled.size());
        comes(chunk(30, Cluster.FIRST_COUNTER, 40, new byte[900_000]), TICK_NS);
        answer(30, pings().get(0), 40, TICK_NS);
        assertEquals(40, shown(30), "the room is there again");
    }

    @Test
    void shouldAskAsManyAsTheBudgetAllowsAndTheOthersLater() {
        final Parts poor = new Parts(0, 42, new SendLimits(16_000, TICK_NS)).withMembers(MANY);
        poor.outbox.at(0);
        final Pinger asking = new Pinger(poor.probeParts(), 400 * Cluster.MS);
        final VersionJumpVerifier held =
                versionJumps(poor, asking, new Pulls(poor.store.replica(), poor.outbox, TICK_NS, 1_000));
        for (int owner = 1; owner <= 100; owner++) {
            final ChunkBuffer chunk = chunk(owner, 2 << 20);
            assertEquals(MergeOutcome.REFUSED, poor.store.replica().merge(chunk));
            assertTrue(held.tryClear(chunk, 0));
        }
        final int first = poor.transport.take().size();
        assertTrue(first > 0 && first < 60, "packets " + first);
        int all = first;
        for (int tick = 1; tick <= 10; tick++) {
            poor.outbox.at(tick * TICK_NS);
            held.run(tick * TICK_NS);
            all += poor.transport.take().size();
        }
        assertEquals(100, all);
    }

    @Test
    void shouldBelieveOthersOfOneThatIsGoneButNoOtherLife() {
        parts.kill(1, Cluster.inc(Cluster.FIRST_COUNTER, 0), 0);
        assertFalse(comes(chunk(1, Cluster.FIRST_COUNTER + 1, 40, new byte[1]), 0));
        assertEquals(0, shown(1));
        assertTrue(comes(chunk(1, 40), 0));
        assertEquals(40, shown(1));
        assertEquals(List.of(), pings());
    }

    @Test
    void shouldLeaveToTheStoreWhatIsRefusedForAnythingElse() {
        final ChunkBuffer broken = chunk(1, 5);
        broken.begin(Cluster.hash(1), Cluster.FIRST_COUNTER, 7, 1, 1_000, 0, ChunkFlags.RESET)
                .end(1_000);
        assertFalse(comes(broken, 0));
        assertEquals(List.of(), pings());
        final ChunkBuffer ofNobody = chunk(MANY + 1, 1_000);
        assertEquals(MergeOutcome.NOT_HELD, parts.store.replica().merge(ofNobody));
        assertFalse(versionJumps.tryClear(ofNobody, 0));
    }
}

package io.gossip.core.spread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import io.gossip.NodeCounter;
import io.gossip.NodeStatus;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Heard;
import io.gossip.core.fixture.Packets;
import io.gossip.core.fixture.Parts;
import io.gossip.core.fixture.RecordingTransport.Sent;
import io.gossip.core.flow.SendLimits;
import io.gossip.core.flow.TrafficClass;
import io.gossip.core.membership.Member;
import io.gossip.core.task.TimedTask;
import io.gossip.spi.Lane;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BroadcasterTest extends BroadcastFixture {
    private static final long US = Cluster.MS / 1_000;

    @Test
    void shouldHandAWriteToEightMembersWhoseRangesHoldAllOthers() {
        begin(MEMBERS, Parts.PLENTY);
        final List<Sent> sent = write("v", NOW_NS);
        assertEquals(8, sent.size(), "not nine: it stands at one end or costs one");
        for (int n = 0; n <= MEMBERS; n++) {
            final long hash = Cluster.hash(n);
            final long parted = sent.stream()
                    .map(BroadcasterTest::share)
                    .filter(share -> Long.compareUnsigned(hash, share.from()) >= 0
                            && Long.compareUnsigned(hash, share.to()) <= 0)
                    .count();
            assertEquals(n == 0 ? 0 : 1, parted, "node " + n);
        }
        assertEquals(8, Packets.all(sent, Heard.Chunk.class).size());
    }

    @Test
    void shouldBeAtRestOnceAllHaveAnswered() {
        begin(MEMBERS, Parts.PLENTY);
        final List<Sent> sent = write("v", NOW_NS);
        sent.forEach(packet -> take(packet, NOW_NS + Cluster.MS));
        assertEquals(TimedTask.NEVER, broadcaster.deadlineNs());
        assertTrue(rumorQueue.isEmpty());
    }

    @Test
    void shouldTakeNothingForAnAnswerButTheTokenOfTheShare() {
        begin(2, Parts.PLENTY);
        final List<Sent> sent = write("v", NOW_NS);
        for (final Sent packet : sent) {
            broadcaster.onTaken(target(packet), Lane.BEST_EFFORT, share(packet).token() + 16, NOW_NS + 1);
            broadcaster.onTaken(target(packet), Lane.BEST_EFFORT, 0, NOW_NS + 1);
        }
        assertEquals(2, next().size());
    }

    /** First the same member, since the packet is more likely lost than the member dead; then others of the range. */
    @ParameterizedTest(name = "{0} members")
    @CsvSource({"65, 2", "73, 3"})
    void shouldTryOthersOfTheRangeAndEndAfterTwelveTimes(final int members, final int triesOfTheSame) {
        begin(members, Parts.PLENTY);
        final List<Sent> first = write("v", NOW_NS);
        final Heard.Share open = share(first.get(0));
        first.stream().skip(1).forEach(packet -> take(packet, NOW_NS + Cluster.MS));
        final List<NodeAddress> tried = new ArrayList<>(List.of(first.get(0).destination()));
        while (broadcaster.deadlineNs() != TimedTask.NEVER) {
            for (final Sent packet : next()) {
                assertEquals(open.to(), share(packet).to());
                assertEquals(open.token() & ~15, share(packet).token() & ~15);
                tried.add(packet.destination());
            }
        }
        assertEquals(RetransmitQueue.MAX_TRIES, tried.size());
        assertEquals(1, new HashSet<>(tried.subList(0, triesOfTheSame)).size());
        assertNotEquals(tried.get(0), tried.get(triesOfTheSame));
        assertEquals(RetransmitQueue.MAX_TRIES - 1, parts.counters.value(NodeCounter.SHARES_REPEATED));
        assertEquals(1, parts.counters.value(NodeCounter.SHARES_ABANDONED));
    }

    /** One of them may be the only one that lives. */
    @Test
    void shouldTryEachMemberOfASilentRangeBeforeAnyAgain() {
        begin(64, Parts.PLENTY);
        final List<Sent> first = write("v", NOW_NS);
        final Heard.Share open = share(first.get(0));
        final Set<NodeAddress> range = new HashSet<>();
        parts.table.peers().stream()
                .filter(member -> BroadcastTree.isIn(member.hash(), open.from(), open.to()))
                .forEach(member -> range.add(member.address()));
        first.stream().skip(1).forEach(packet -> take(packet, NOW_NS + Cluster.MS));
        final List<NodeAddress> tried = new ArrayList<>();
        while (broadcaster.deadlineNs() != TimedTask.NEVER) {
            next().forEach(packet -> tried.add(packet.destination()));
        }
        tried.removeIf(first.get(0).destination()::equals);
        range.remove(first.get(0).destination());
        assertTrue(range.size() > 4);
        assertEquals(range, Set.copyOf(tried.subList(0, range.size())));
    }

    @Test
    void shouldReachOneWhoDoesNotAnswerByWayOfOthers() {
        begin(3, Parts.PLENTY);
        final List<Sent> first = write("v", NOW_NS);
        first.stream().skip(1).forEach(packet -> take(packet, NOW_NS + Cluster.MS));
        final NodeAddress silent = first.get(0).destination();
        assertEquals(silent, next().get(0).destination());
        assertEquals(silent, next().get(0).destination());
        final Sent detour = next().get(0);
        assertNotEquals(silent, detour.destination());
        final Heard.Share silentRange = share(first.get(0));
        assertEquals(
                new Heard.Share(silentRange.from(), silentRange.to(), silentRange.token() | 1 | 3 << 1),
                share(detour),
                "with the range of the silent one, and a word of its silence");
    }

    /** Where half of all cannot reach a member, its range goes from one to the next, and may come to the same again. */
    @Test
    void shouldPassOnWhatComesBackOnceWithoutTryingItAgain() {
        begin(MEMBERS, Parts.PLENTY);
        final long owner = parts.identity.hash();
        parts.store.self().put(KEY, "v");
        final long silent = Cluster.hash(1);
        final NodeAddress address = parts.member(1).address();
        broadcaster.forward(owner, 7, 1, false, silent, silent, 5, NOW_NS);
        broadcaster.run(NOW_NS);
        assertEquals(address, parts.transport.take().get(0).destination());
        assertEquals(address, next().get(0).destination());
        assertNotEquals(address, next().get(0).destination(), "after two times: others have tried it, too");

        broadcaster.forward(owner, 7, 1, false, silent, silent, 4, NOW_NS);
        broadcaster.run(NOW_NS);
        assertEquals(List.of(), parts.transport.take(), "only a repeated share");
        broadcaster.forward(owner, 7, 1, false, silent, silent, 9, NOW_NS);
        broadcaster.run(NOW_NS);
        final Sent passedOn = parts.transport.take().get(0);
        assertNotEquals(address, passedOn.destination());
        assertEquals(1, share(passedOn).token() & 1);
        broadcaster.forward(owner, 7, 1, false, silent, silent, 9, NOW_NS);
        broadcaster.run(NOW_NS);
        assertEquals(List.of(), parts.transport.take(), "it ends some time");
    }

    /** It is taken for an answer, but not for a round trip: nobody knows which of the packets it answers. */
    @Test
    void shouldBeAtRestWhenAnAnswerComesAfterOthersWereAsked() {
        begin(MEMBERS, Parts.PLENTY);
        final List<Sent> first = write("v", NOW_NS);
        next();
        final long askedNs = broadcaster.deadlineNs();
        final List<Sent> toOthers = next();
        assertEquals(first.size(), toOthers.size());
        assertNotEquals(
                first.stream().map(Sent::destination).toList(),
                toOthers.stream().map(Sent::destination).toList());

        final long lateNs = askedNs + Cluster.MS;
        first.forEach(packet -> take(packet, lateNs));
        assertEquals(0, broadcaster.openCount());
        assertEquals(TimedTask.NEVER, broadcaster.deadlineNs());
        toOthers.forEach(packet -> take(packet, lateNs + 1));
        assertEquals(0, parts.counters.value(NodeCounter.SHARES_ABANDONED));

        write("next", lateNs);
        assertEquals(CEILING_NS, broadcaster.deadlineNs() - lateNs);
    }

    /** Others are the better choice as long as a member is silent, and only it can say that it is not. */
    @Test
    void shouldTakeALateAnswerForAWordOfTheMemberThatGivesIt() {
        begin(65, Parts.PLENTY);
        final List<Sent> first = write("v", NOW_NS);
        final Sent late = first.get(0);
        first.stream().skip(1).forEach(packet -> take(packet, NOW_NS + Cluster.MS));
        assertEquals(late.destination(), next().get(0).destination());
        final long askedNs = broadcaster.deadlineNs();
        final Member other = target(next().get(0));
        final Member slow = target(late);
        assertNotEquals(slow, other);
        for (int i = 0; i < 3; i++) {
            slow.link().onSilent(askedNs);
            other.link().onSilent(askedNs);
        }
        take(late, askedNs + Cluster.MS);
        assertFalse(slow.link().isSilent());
        assertTrue(other.link().isSilent());
    }

    /** There a lost segment takes far longer than a round trip, and everybody would be waited for as long. */
    @Test
    void shouldNotTakeAnAnswerOverTheReliableLaneForARoundTrip() {
        begin(1, Parts.PLENTY);
        final Sent first = write("v", NOW_NS).get(0);
        broadcaster.onTaken(target(first), Lane.RELIABLE, share(first).token(), NOW_NS + Cluster.MS);
        write("next", NOW_NS);
        assertEquals(CEILING_NS, broadcaster.deadlineNs() - NOW_NS);
    }

    /** By both lanes at once; an answer is waited for as long as one took before, be that peer near or far. */
    @ParameterizedTest(name = "round trip {0} ms")
    @CsvSource({"1, 5", "80, 240"})
    void shouldNotWaitLongForOneWhomDatagramsDoNotSeemToReach(final long roundTripMs, final long waitMs) {
        begin(1, Parts.PLENTY);
        parts.member(1).link().onDatagramAnswered(roundTripMs * Cluster.MS);
        seemUnreachable();
        final List<Sent> sent = write("v", NOW_NS);
        assertEquals(
                List.of(Lane.RELIABLE, Lane.BEST_EFFORT),
                sent.stream().map(Sent::lane).toList());
        assertEquals(waitMs * Cluster.MS, broadcaster.deadlineNs() - NOW_NS);
    }

    @Test
    void shouldWaitLongestForOneWhomNoDatagramHasEverReached() {
        begin(2, Parts.PLENTY);
        write("v", NOW_NS).forEach(packet -> take(packet, NOW_NS + 1));
        assertEquals(TimedTask.NEVER, broadcaster.deadlineNs());
        seemUnreachable();
        final List<Sent> sent = write("next", NOW_NS);
        sent.stream()
                .filter(packet -> !packet.destination().equals(Cluster.address(1)))
                .forEach(packet -> take(packet, NOW_NS + 1));
        assertEquals(CEILING_NS, broadcaster.deadlineNs() - NOW_NS);
    }

    /** With a small budget and short packets there is never room for a whole write besides. */
    @Test
    void shouldGiveUpWhatNeverGetsRoomToGoByWayOfOthers() {
        handOnToOne(8, 0);
        long lastNs = NOW_NS;
        while (broadcaster.deadlineNs() < NOW_NS + 2_000 * Cluster.MS) {
            lastNs = broadcaster.deadlineNs();
            next();
        }
        assertTrue(lastNs >= NOW_NS + 600 * Cluster.MS, "last=" + lastNs);
        assertEquals(TimedTask.NEVER, broadcaster.deadlineNs());
        assertEquals(0, broadcaster.openCount());
    }

    /** Begins with a write that is for one member only. */
    private long handOnToOne(final long bytesPerSecond, final int token) {
        begin(MEMBERS, new SendLimits(bytesPerSecond, 200 * Cluster.MS));
        parts.store.self().put(KEY, "v");
        final long one = Cluster.hash(1);
        broadcaster.forward(parts.identity.hash(), 7, 1, false, one, one, token, NOW_NS);
        broadcaster.run(NOW_NS);
        return one;
    }

    private void seemUnreachable() {
        for (int i = 0; i < 3; i++) {
            parts.member(1).link().onOnlyReliableAnswered();
        }
    }

    /** When half of a cluster is silent, what would go by way of others must not cost fresh writes their share of the budget. */
    @Test
    void shouldSendNothingByWayOfOthersWhileTheBudgetIsTight() {
        final long silent = handOnToOne(40_000, 5);
        assertEquals(parts.member(1).address(), next().get(0).destination());
        long nowNs = broadcaster.deadlineNs();
        for (final long beginNs = nowNs; nowNs < beginNs + 300 * Cluster.MS; nowNs = broadcaster.deadlineNs()) {
            spendAllButOneWrite(nowNs);
            broadcaster.run(nowNs);
            assertEquals(List.of(), parts.transport.take());
        }
        spendAllButOneWrite(nowNs);
        broadcaster.forward(parts.identity.hash(), 8, 1, false, silent, silent, 4, nowNs);
        broadcaster.run(nowNs);
        assertEquals(1, parts.transport.take().size(), "a fresh one");
        boolean isPassedOn = false;
        while (broadcaster.deadlineNs() < nowNs + 50 * Cluster.MS) {
            isPassedOn |= next().stream().anyMatch(packet -> (share(packet).token() & 1) == 1);
        }
        assertTrue(isPassedOn, "when there is room again");
    }

    private void spendAllButOneWrite(final long nowNs) {
        parts.outbox.at(nowNs);
        while (parts.outbox.flow().affordable(TrafficClass.BROADCAST, 2_000) > 1) {
            parts.outbox.packet().tryMember(Cluster.alive(1));
            parts.outbox.send(Lane.BEST_EFFORT, Cluster.address(2));
        }
        parts.transport.take();
    }

    /** Whoever sends shares of writes that never come does not keep others from being answered. */
    @Test
    void shouldAwaitTheWritesOfTheLatestSharesInAFlood() {
        begin(1, Parts.PLENTY);
        final BroadcastReceiver writes = new BroadcastReceiver(broadcaster, parts.store.replica(), parts.table);
        final long owner = parts.identity.hash();
        final int lifeTag = Cluster.HASH.ofLife(Cluster.FIRST_COUNTER, 7);
        final int flood = 3 * BroadcastReceiver.MAX_AWAITED;
        for (int i = 0; i < flood; i++) {
            writes.beginPacket();
            writes.onRange(false, i, -1, i);
            writes.onWrite(owner, lifeTag, 1, false, Cluster.hash(1), NOW_NS + i);
        }
        parts.store.self().put(KEY, "v");
        assertTrue(writes.onPublish(owner, NOW_NS + flood));
        broadcaster.run(NOW_NS + flood);
        assertEquals(
                IntStream.range(flood - BroadcastReceiver.MAX_AWAITED, flood)
                        .boxed()
                        .toList(),
                Packets.all(parts.transport.take(), Heard.Taken.class).stream()
                        .flatMap(taken -> taken.tokens().stream())
                        .sorted()
                        .toList());
    }

    @Test
    void shouldSendAgainWhatIsVisibleByThen() {
        begin(1, Parts.PLENTY);
        write("old", NOW_NS);
        final long before = parts.store.self().version();
        parts.store.self().put(KEY, "new");
        broadcaster.onPublish(parts.identity.hash(), before, false, NOW_NS + 1);
        assertEquals(2, Packets.all(next(), Heard.Chunk.class).get(0).target());
    }

    @Test
    void shouldHandOnTheSameWriteInTheSameRangeOnce() {
        begin(MEMBERS, Parts.PLENTY);
        final long owner = parts.identity.hash();
        parts.store.self().put(KEY, "v");
        broadcaster.forward(owner, 7, 1, false, 0, -1, 0, NOW_NS);
        broadcaster.run(NOW_NS);
        assertEquals(8, parts.transport.take().size());
        broadcaster.forward(owner, 7, 1, false, 0, -1, 0, NOW_NS);
        broadcaster.run(NOW_NS);
        assertEquals(0, parts.transport.take().size());
        broadcaster.forward(owner, 7, 1, false, 5, -1, 0, NOW_NS);
        broadcaster.forward(owner, 8, 1, false, 0, -1, 0, NOW_NS);
        broadcaster.run(NOW_NS);
        assertEquals(
                16, Packets.all(parts.transport.take(), Heard.Share.class).size(), "another range, and another life");
    }

    /** Sending a packet costs far more than making it longer. */
    @Test
    void shouldSendAllForOneMemberInOnePacket() {
        begin(1, Parts.PLENTY);
        final long owner = parts.identity.hash();
        parts.store.self().put(KEY, "v");
        broadcaster.forward(owner, 7, 1, false, 0, -1, 0, NOW_NS);
        broadcaster.forward(owner, 8, 1, false, 0, -1, 0, NOW_NS);
        broadcaster.acknowledge(parts.member(1), 16);
        broadcaster.run(NOW_NS);
        final List<Sent> sent = parts.transport.take();
        assertEquals(1, sent.size());
        assertEquals(2, Packets.all(sent, Heard.Share.class).size());
        assertEquals(2, Packets.all(sent, Heard.Chunk.class).size());
        assertEquals(List.of(new Heard.Taken(List.of(16))), Packets.all(sent, Heard.Taken.class));
    }

    @Test
    void shouldSendMoreThanAPacketHoldsInSeveral() {
        begin(1, Parts.PLENTY);
        parts.store.self().put(KEY, "x".repeat(500));
        for (int life = 1; life <= 5; life++) {
            broadcaster.forward(parts.identity.hash(), life, 1, false, 0, -1, 0, NOW_NS);
        }
        broadcaster.run(NOW_NS);
        final List<Sent> sent = parts.transport.take();
        assertEquals(3, sent.size());
        assertEquals(5, Packets.all(sent, Heard.Chunk.class).size());
    }

    @Test
    void shouldLetAnAnswerGoAlongWithTheNextWriteForTheSameMember() {
        begin(1, Parts.PLENTY);
        write("first", NOW_NS);
        broadcaster.acknowledge(parts.member(1), 16);
        broadcaster.run(NOW_NS);
        assertEquals(List.of(), parts.transport.take());
        final List<Sent> sent = write("next", NOW_NS + Cluster.MS);
        assertEquals(1, sent.size());
        assertEquals(1, Packets.all(sent, Heard.Taken.class).size());

        broadcaster.acknowledge(parts.member(1), 32);
        assertTrue(broadcaster.deadlineNs() < NOW_NS + 3 * Cluster.MS, "without a write");
        assertEquals(1, Packets.all(next(), Heard.Taken.class).size());
    }

    /** Where much is written to each other the next write is never far. */
    @ParameterizedTest(name = "a write {0} ms ago, round trip {1} ms: {2} us")
    @CsvSource({"49, 1, 2500", "50, 1, 0", "1, 80, 1500", "2, 80, 0"})
    void shouldLetAnAnswerWaitForTheNextWrite(final long agoMs, final long roundTripMs, final long waitUs) {
        begin(1, Parts.PLENTY);
        final long nowNs = NOW_NS + agoMs * Cluster.MS;
        parts.member(1).link().onAnswered(roundTripMs * Cluster.MS, NOW_NS);
        write("v", NOW_NS).forEach(packet -> take(packet, NOW_NS + roundTripMs * Cluster.MS));
        parts.outbox.at(nowNs);
        broadcaster.acknowledge(parts.member(1), 16);
        assertEquals(waitUs * US, broadcaster.deadlineNs() - nowNs);
        assertEquals(List.of(new Heard.Taken(List.of(16))), Packets.all(next(), Heard.Taken.class));
    }

    @Test
    void shouldAnswerAtOnceWhereNoWriteIsNearOrTheSenderHasTriedAgain() {
        begin(2, Parts.PLENTY);
        broadcaster.acknowledge(parts.member(1), 16);
        broadcaster.run(NOW_NS);
        assertEquals(1, parts.transport.take().size());
        write("v", NOW_NS);
        broadcaster.acknowledge(parts.member(1), 16 | 1 << 1);
        broadcaster.run(NOW_NS);
        assertEquals(1, parts.transport.take().size());
    }

    /** A process that stood still finds hundreds of shares of one sender. Packets of 576 bytes have 536 for that with keys. */
    @Test
    void shouldAnswerManySharesInPacketsThatFitEachTransport() {
        begin(1, Parts.PLENTY);
        for (int i = 0; i < 300; i++) {
            broadcaster.acknowledge(parts.member(1), i);
        }
        broadcaster.run(NOW_NS);
        final List<Sent> sent = parts.transport.take();
        assertEquals(
                IntStream.range(0, 300).boxed().toList(),
                Packets.all(sent, Heard.Taken.class).stream()
                        .flatMap(taken -> taken.tokens().stream())
                        .toList());
        sent.forEach(packet -> assertTrue(packet.bytes().length <= 536, "length=" + packet.bytes().length));
    }

    /** Of the budget a quarter is for repairs and a quarter for ticks: fewer ranges now are better than more later. */
    @Test
    void shouldMakeNoMoreRangesThanItCanPayFor() {
        begin(MEMBERS, new SendLimits(40_000, 200 * Cluster.MS));
        assertEquals(4, write("x".repeat(900), NOW_NS).size());
    }

    @Test
    void shouldTellByIdsWhatTheBudgetHasNoRoomForForLong() {
        begin(MEMBERS, new SendLimits(8, 200 * Cluster.MS));
        assertEquals(3, write("x".repeat(900), NOW_NS).size());
        assertEquals(List.of(), write("y".repeat(900), NOW_NS));
        assertEquals(1, parts.counters.value(NodeCounter.PACKETS_WITHHELD));
        long nowNs = NOW_NS;
        while (rumorQueue.isEmpty()) {
            nowNs = broadcaster.deadlineNs();
            assertEquals(List.of(), next());
        }
        assertEquals(600, (nowNs - NOW_NS) / Cluster.MS);
    }

    /** Fewer members are done in time even if all write at once. */
    @ParameterizedTest(name = "{0} members, {1} writes wait")
    @CsvSource({"60, 9, 5", "60, 8, 600", "20, 9, 600"})
    void shouldTellByIdsAtOnceWhenManyWaitInALargeCluster(final int members, final int waiting, final long afterMs) {
        begin(members, new SendLimits(8, 200 * Cluster.MS));
        write("x".repeat(900), NOW_NS);
        for (int i = 0; i < waiting; i++) {
            broadcaster.forward(parts.identity.hash(), 7, 1, false, i, -1, 0, NOW_NS);
        }
        long nowNs = NOW_NS;
        while (rumorQueue.isEmpty()) {
            nowNs = broadcaster.deadlineNs();
            next();
        }
        assertEquals(afterMs, (nowNs - NOW_NS) / Cluster.MS);
    }

    /** However many shares nobody answers, and however many are to be handed on: what is kept has a bound. */
    @Test
    @Tag("long")
    void shouldBoundWhatItKeeps() {
        begin(MEMBERS, Parts.PLENTY);
        parts.store.self().put(KEY, "v");
        for (int i = 0; i < 100_000; i++) {
            broadcaster.forward(parts.identity.hash(), 7, 1, false, i, -1, 0, NOW_NS);
            if (i % 10 == 0) {
                broadcaster.run(NOW_NS);
                parts.transport.take();
            }
        }
        final int openCount = broadcaster.openCount();
        // Two may have drawn the same token.
        assertTrue(
                openCount <= RetransmitQueue.MAX_OPEN && openCount > RetransmitQueue.MAX_OPEN - 4, "open=" + openCount);
    }

    /** One copy for each who speaks an older schema, from whoever has its range; they are asked for nothing. */
    @Test
    void shouldTellOlderNodesOnceWithoutAShare() {
        begin(6, Parts.PLENTY);
        for (int n = 1; n <= 6; n++) {
            parts.table.report(parts.member(n), NodeStatus.UP, n <= 2 ? 0 : 1);
        }
        final List<Sent> sent = write("v", NOW_NS);
        final Set<NodeAddress> plain = new HashSet<>();
        for (final Sent packet : sent) {
            if (Packets.all(List.of(packet), Heard.Share.class).isEmpty()) {
                plain.add(packet.destination());
                assertTrue(
                        Packets.all(List.of(packet), Heard.Chunk.class).stream().noneMatch(Heard.Chunk::isRumor));
            }
        }
        assertEquals(4, sent.size() - plain.size());
        final List<Heard.Share> taken = Packets.all(sent, Heard.Share.class);
        for (int n = 1; n <= 2; n++) {
            final long hash = Cluster.hash(n);
            final boolean isInRange = taken.stream()
                    .anyMatch(share -> Long.compareUnsigned(hash, share.from()) >= 0
                            && Long.compareUnsigned(hash, share.to()) <= 0);
            assertEquals(!isInRange, plain.contains(Cluster.address(n)), "node " + n);
        }
    }

    /** Where hardly anybody knows ranges, telling each would cost more than a rumor. */
    @Test
    void shouldStartARumorWhereMostNodesAreOlder() {
        begin(MEMBERS, Parts.PLENTY);
        for (int n = 1; n <= MEMBERS; n++) {
            parts.table.report(parts.member(n), NodeStatus.UP, n == 1 ? 1 : 0);
        }
        parts.store.self().put(KEY, "v");
        final long known = Cluster.hash(1);
        final boolean areMoreAbove = parts.table.peers().stream()
                        .filter(member -> Long.compareUnsigned(member.hash(), known) > 0)
                        .count()
                > MEMBERS / 2;
        broadcaster.forward(
                parts.identity.hash(),
                7,
                1,
                false,
                areMoreAbove ? known + 1 : 0,
                areMoreAbove ? -1 : known - 1,
                0,
                NOW_NS);
        broadcaster.run(NOW_NS);
        assertEquals(0, parts.transport.take().size());
        assertFalse(rumorQueue.isEmpty());
    }

    @Test
    void shouldAnnounceAWriteByIdOnlyWhenARunningMemberHasChangedItsZone() {
        begin(MEMBERS, Parts.PLENTY);
        broadcaster.onZoneChanged(true, NOW_NS);
        write("v", NOW_NS + 1);
        assertTrue(rumorQueue.isEmpty());

        broadcaster.onZoneChanged(false, NOW_NS + 1);
        write("w", NOW_NS + BroadcastQueue.LATE_NS);
        assertFalse(rumorQueue.isEmpty());
    }

    @Test
    void shouldNotAnnounceAWriteByIdWhenAMemberHasJustJoined() {
        begin(MEMBERS, Parts.PLENTY);
        broadcaster.onJoined(NOW_NS);
        write("v", NOW_NS + 1);
        assertTrue(rumorQueue.isEmpty());
    }
}

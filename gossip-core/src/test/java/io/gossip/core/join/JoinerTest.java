package io.gossip.core.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gossip.ContactState;
import io.gossip.Incarnation;
import io.gossip.NodeAddress;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Heard;
import io.gossip.core.fixture.Packets;
import io.gossip.core.fixture.Parts;
import io.gossip.core.fixture.RecordingTransport.Sent;
import io.gossip.core.flow.SendLimits;
import io.gossip.core.flow.TrafficClass;
import io.gossip.core.task.TimedTask;
import io.gossip.core.wire.JoinReply;
import io.gossip.core.wire.JoinRequest;
import io.gossip.core.wire.JoinVerdict;
import io.gossip.core.wire.MemberClaim;
import io.gossip.core.wire.MemberState;
import io.gossip.spi.Lane;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JoinerTest {
    private static final long TICK_NS = 200 * Cluster.MS;
    private static final int MAX_CONTACTS = 20;

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final Parts parts = new Parts();
    private boolean isComplete = true;
    private final Joiner joiner =
            new Joiner(parts.context(), "orders", "v1", TICK_NS, this::seek, () -> isComplete, MAX_CONTACTS);

    private final List<NodeAddress> sought = new ArrayList<>();

    private int seek(final long hash, final NodeAddress address) {
        sought.add(address);
        return sought.size();
    }

    private void run() {
        final long dueNs = joiner.deadlineNs();
        joiner.run(dueNs);
        assertTrue(joiner.deadlineNs() > dueNs, "the next deadline lies in the future");
    }

    private List<NodeAddress> joinedAt(final long nowNs) {
        return joinedAt(joiner, nowNs);
    }

    private List<NodeAddress> joinedAt(final Joiner joiner, final long nowNs) {
        joiner.run(nowNs);
        return parts.transport.take().stream().map(Sent::destination).toList();
    }

    private int attemptOf(final Sent packet) {
        return Packets.all(List.of(packet), Heard.Join.class).get(0).request().attempt();
    }

    private JoinReply reply(final int attempt, final JoinVerdict verdict) {
        return new JoinReply(attempt, verdict, Incarnation.NONE, 0);
    }

    @Test
    void shouldHaveNothingToDoWithoutContacts() {
        assertEquals(TimedTask.NEVER, joiner.deadlineNs());
        joiner.run(5);
        assertEquals(TimedTask.NEVER, joiner.deadlineNs());
        joiner.restart(5);
        assertEquals(TimedTask.NEVER, joiner.deadlineNs());
    }

    @Test
    void shouldIntroduceItselfToASeedAtOnce() {
        joiner.addSeed(Cluster.address(1), 50);
        assertEquals(50, joiner.deadlineNs());
        joiner.run(50);
        final Sent sent = parts.transport.take().get(0);
        assertEquals(Cluster.address(1), sent.destination());
        assertEquals(
                List.of(new Heard.Join(new JoinRequest(
                        attemptOf(sent), Cluster.id(0), Cluster.address(0), Cluster.inc(1_000, 0), 0, "orders", "v1"))),
                Packets.read(sent));
    }

    @Test
    void shouldBackOffWithJitterFromTwoToOneHundredAndFiftyTicksForEver() {
        parts.withMembers(1);
        assertBackOff(Cluster.address(2), 150);
    }

    /** Its seeds may be started later, or have many to answer. */
    @Test
    void shouldTryEveryTenTicksWhileItKnowsNobody() {
        assertBackOff(Cluster.address(1), 10);
    }

    /** However many there are, they must not fill the network, nor this node's budget. */
    @Test
    void shouldSendAboutOneJoinATickWhileItKnowsNobodyOfMany() {
        for (int n = 1; n <= 100; n++) {
            joiner.addSeed(Cluster.address(n), 0);
        }
        int joins = 0;
        long nowNs = 0;
        while (nowNs < 1_000 * TICK_NS) {
            joiner.run(nowNs);
            final int sent = parts.transport.take().size();
            joins += nowNs < 500 * TICK_NS ? 0 : sent;
            nowNs = Math.max(nowNs + 1, joiner.deadlineNs());
        }
        assertTrue(joins > 400 && joins < 600, "joins=" + joins);
    }

    private void assertBackOff(final NodeAddress seed, final int longestTicks) {
        joiner.addSeed(seed, 0);
        long lastNs = 0;
        joiner.run(0);
        parts.transport.take();
        final Set<Long> pauses = new HashSet<>();
        for (int i = 0; i < 200; i++) {
            final long expectedNs = Math.min(2L << Math.min(i, 10), longestTicks) * TICK_NS;
            final long pauseNs = joiner.deadlineNs() - lastNs;
            assertTrue(
                    pauseNs >= expectedNs * 3 / 4 && pauseNs <= expectedNs * 5 / 4 + 1,
                    "attempt " + i + " pause " + pauseNs + " expected about " + expectedNs);
            pauses.add(pauseNs);
            lastNs = joiner.deadlineNs();
            run();
            assertEquals(1, parts.transport.take().size());
        }
        assertTrue(pauses.size() > 150, "jitter");
    }

    @Test
    void shouldNotContactItselfOrNowhere() {
        joiner.addSeed(Cluster.address(0), 0);
        joiner.addSeed(new NodeAddress("10.0.0.7", 0), 0);
        assertEquals(TimedTask.NEVER, joiner.deadlineNs());
    }

    @Test
    void shouldNotJoinAnAddressBehindWhichAMemberIsPresent() {
        parts.withMembers(1);
        joiner.addSeed(Cluster.address(1), 0);
        joiner.addSeed(Cluster.address(2), 0);
        assertEquals(List.of(Cluster.address(2)), joinedAt(0));
        assertTrue(joiner.deadlineNs() > 0);
    }

    @Test
    void shouldTryAgainAfterTheTransportThrew() {
        joiner.addSeed(Cluster.address(1), 0);
        parts.transport.failOnce(new IllegalStateException("the transport's own"));
        assertThrows(IllegalStateException.class, () -> joiner.run(0));
        assertEquals(List.of(Cluster.address(1)), joinedAt(joiner.deadlineNs()));
    }

    @Test
    void shouldNotJoinAnAddressAgainOnceAMemberHasComeThere() {
        parts.withMembers(1);
        joiner.addSeed(Cluster.address(2), 0);
        assertEquals(List.of(Cluster.address(2)), joinedAt(0));
        parts.withMembers(2);
        joiner.onPresent(parts.table.find(Cluster.hash(2)));
        assertEquals(ContactState.CONTACTED, joiner.state(Cluster.address(2)));
        assertEquals(List.of(), joinedAt(joiner.deadlineNs()));
    }

    /** A partition may last for hours, and every other second it is somebody's turn. */
    @Test
    void shouldNotGoThroughAllMembersForEachJoin() {
        parts.withMembers(400);
        joiner.addSeed(Cluster.address(500), 0);
        joiner.run(0);
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 50; i++) {
            final long dueNs = joiner.deadlineNs();
            final long before = threads.getCurrentThreadAllocatedBytes();
            joiner.run(dueNs);
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }
        assertEquals(51, parts.transport.take().size());
        assertTrue(least < 2_000, "bytes a join=" + least);
    }

    @Test
    void shouldJoinAnAddressAgainOnceItsMemberHasMoved() {
        parts.withMembers(1);
        joiner.addSeed(Cluster.address(1), 0);
        run();
        assertEquals(List.of(), parts.transport.take());
        final Incarnation next = Cluster.inc(2_000, 0);
        parts.membership.apply(
                new MemberClaim(MemberState.ALIVE, Cluster.id(1), Cluster.hash(1), Cluster.address(9), next, 0, false),
                true,
                1);
        run();
        assertEquals(1, parts.transport.take().size());
    }

    @Test
    void shouldTakeAnAliasForSatisfiedOnceItsMemberAnswered() {
        final NodeAddress alias = new NodeAddress("seed.example", 7_946);
        joiner.addSeed(alias, 0);
        joiner.run(0);
        final int attempt = attemptOf(parts.transport.take().get(0));
        parts.withMembers(1);
        assertTrue(joiner.onReply(reply(attempt, JoinVerdict.ACCEPTED), Cluster.hash(1), 10));
        for (int i = 0; i < 20; i++) {
            run();
        }
        assertEquals(List.of(), parts.transport.take());
        parts.kill(1, Cluster.inc(1_000, 0), 0);
        run();
        assertEquals(1, parts.transport.take().size(), "contacted again when the member is gone");
    }

    @Test
    void shouldMatchRepliesToTheLatestAttempt() {
        joiner.addSeed(Cluster.address(1), 0);
        joiner.run(0);
        final int first = attemptOf(parts.transport.take().get(0));
        run();
        final int second = attemptOf(parts.transport.take().get(0));
        assertFalse(joiner.onReply(reply(first, JoinVerdict.ACCEPTED), 5, 0));
        assertTrue(joiner.onReply(reply(second, JoinVerdict.ACCEPTED), 5, 0));
        assertFalse(joiner.onReply(reply(second, JoinVerdict.ACCEPTED), 5, 0), "each once");
    }

    @Test
    void shouldNotTakeARepliesNumberZeroForAnAnswer() {
        joiner.addSeed(Cluster.address(1), 0);
        assertFalse(joiner.onReply(reply(0, JoinVerdict.OUTBID), 5, 0));
        assertFalse(new Joiner(parts.context(), "orders", "v1", TICK_NS, this::seek, () -> isComplete, 1)
                .onReply(reply(0, JoinVerdict.FULL), 5, 0));
    }

    @Test
    void shouldTryAgainSoonWhenOutbid() {
        joiner.addSeed(Cluster.address(1), 0);
        for (int i = 0; i < 10; i++) {
            run();
        }
        final List<Sent> sent = parts.transport.take();
        final long nowNs = joiner.deadlineNs() - 20 * TICK_NS;
        joiner.onReply(reply(attemptOf(sent.get(sent.size() - 1)), JoinVerdict.OUTBID), 5, nowNs);
        assertEquals(nowNs + TICK_NS, joiner.deadlineNs());
        run();
        assertEquals(1, parts.transport.take().size());
    }

    @Test
    void shouldJoinAtMostEightAtATimeAndAllInTheEnd() {
        final Set<NodeAddress> all = new HashSet<>();
        for (int i = 1; i <= 30; i++) {
            joiner.addSeed(Cluster.address(i), 0);
            all.add(Cluster.address(i));
        }
        final Set<NodeAddress> joined = new HashSet<>();
        while (joiner.deadlineNs() < 10 * TICK_NS) {
            final List<NodeAddress> now = joinedAt(joiner.deadlineNs());
            assertTrue(now.size() <= 8, "joins=" + now.size());
            joined.addAll(now);
        }
        assertEquals(all, joined, "seeds never give way, whatever the bound");
    }

    @Test
    void shouldContactAFailedMemberSoonAndOneThatLeftNoMore() {
        parts.withMembers(2);
        joiner.onFailed(parts.member(1), 0);
        assertEquals(2 * TICK_NS, joiner.deadlineNs());
        parts.kill(1, Cluster.inc(1_000, 0), 0);
        assertEquals(List.of(), joinedAt(2 * TICK_NS), "somebody else may be there by now");
        assertEquals(List.of(Cluster.address(1)), sought);
        assertFalse(joiner.tryAck(Cluster.hash(2), 1, 3 * TICK_NS), "another node");
        assertTrue(joiner.tryAck(Cluster.hash(1), 1, 3 * TICK_NS));
        assertEquals(List.of(Cluster.address(1)), joinedAt(3 * TICK_NS));
        joiner.onLeft(parts.member(1).hash(), parts.member(1).address());
        joiner.run(joiner.deadlineNs());
        assertEquals(List.of(), parts.transport.take());
        assertEquals(TimedTask.NEVER, joiner.deadlineNs());
    }

    @ParameterizedTest
    @CsvSource({"8, 600, 540", "300, 60, 45"})
    void shouldWaitAQuarterOfTheTimeSinceAFailureAtMost(
            final int failed, final long seconds, final long allTriedAfter) {
        final Joiner large = new Joiner(parts.context(), "orders", "v1", TICK_NS, this::seek, () -> true, 400);
        parts.withMembers(failed + 12);
        large.addSeed(Cluster.address(1), 0);
        large.run(0);
        final Map<NodeAddress, Long> triedNs = new HashMap<>();
        for (int n = 1; n <= failed; n++) {
            large.onFailed(parts.member(n), 0);
            parts.kill(n, Cluster.inc(1_000, 0), 0);
            triedNs.put(Cluster.address(n), 0L);
        }
        for (long nowNs = 0; nowNs < TimeUnit.SECONDS.toNanos(seconds); nowNs = large.deadlineNs()) {
            sought.addAll(joinedAt(large, nowNs));
            for (final long lastNs : triedNs.values()) {
                // Contacts have their turns once a tick.
                assertTrue(nowNs - lastNs <= Math.max(5 * TICK_NS, lastNs / 4) + TICK_NS, lastNs + " to " + nowNs);
            }
            for (final NodeAddress address : sought) {
                triedNs.put(address, nowNs);
            }
            sought.clear();
        }
        assertTrue(Collections.min(triedNs.values()) > TimeUnit.SECONDS.toNanos(allTriedAfter));
    }

    /** The budget is fixed at the default, so it saves up 12,800 bytes. */
    @Test
    void shouldLeaveMostOfTheBudgetToWritesWhenHundredsHaveFailed() {
        final Parts tight = new Parts(0, 42, new SendLimits(64_000, TICK_NS)).withMembers(300);
        final Joiner.Seeker pinger = (hash, address) -> {
            tight.outbox.packet().tryPingRequest(1, hash, 0);
            tight.outbox.send(Lane.BEST_EFFORT, address);
            return seek(hash, address);
        };
        final Joiner large = new Joiner(tight.context(), "orders", "v1", TICK_NS, pinger, () -> true, 400);
        for (int n = 1; n <= 300; n++) {
            large.onFailed(tight.member(n), 0);
            tight.kill(n, Cluster.inc(1_000, 0), 0);
        }
        tight.outbox.at(10 * TICK_NS);
        large.run(10 * TICK_NS);
        assertTrue(sought.size() > 8, "sought=" + sought.size());
        assertTrue(tight.outbox.flow().allows(TrafficClass.BROADCAST), "sought=" + sought.size());
    }

    @Test
    void shouldContactASeedSoonWhenItsMemberFailed() {
        parts.withMembers(1);
        joiner.addSeed(Cluster.address(1), 0);
        joiner.run(0);
        assertEquals(List.of(), parts.transport.take());
        parts.kill(1, Cluster.inc(1_000, 0), 0);
        joiner.onFailed(parts.member(1), TICK_NS);
        assertEquals(3 * TICK_NS, joiner.deadlineNs());
        assertEquals(List.of(Cluster.address(1)), joinedAt(3 * TICK_NS));
    }

    private List<NodeAddress> wanted() {
        final List<NodeAddress> wanted = new ArrayList<>();
        joiner.forEachWanted((address, state) -> wanted.add(address));
        return wanted;
    }

    @Test
    void shouldSeekOnlyItsMemberAtAStoredAddressWhenTheJoinIsComplete() {
        final List<NodeAddress> stored = List.of(Cluster.address(1));
        joiner.addStored(Cluster.address(1), Optional.of(Cluster.id(1)), 0);
        assertEquals(stored, joinedAt(0));
        assertEquals(stored, joinedAt(joiner.deadlineNs()));
        assertEquals(stored, wanted());

        joiner.onJoinComplete();

        final long nowNs = joiner.deadlineNs();
        assertEquals(List.of(), wanted());
        assertEquals(List.of(), joinedAt(nowNs));
        assertFalse(joiner.tryAck(Cluster.hash(2), 1, nowNs), "another node");
        assertTrue(joiner.tryAck(Cluster.hash(1), 1, nowNs));
        assertEquals(stored, joinedAt(nowNs));
    }

    /** The members may have exchanged their addresses, and the journal of a release has no ids. */
    @Test
    void shouldJoinAStoredAddressOnceInAnyCaseAndAgainWhenItsMemberIsUnknown() {
        joiner.addStored(Cluster.address(1), Optional.of(Cluster.id(1)), 0);
        joiner.addStored(Cluster.address(2), Optional.empty(), 0);
        joiner.onJoinComplete();
        assertEquals(List.of(Cluster.address(1), Cluster.address(2)), joinedAt(0));
        assertEquals(List.of(Cluster.address(2)), joinedAt(10 * TICK_NS));
    }

    @Test
    void shouldDropAStoredAddressWhenItsMemberLeavesBeforeOrAfterTheJoin() {
        parts.withMembers(2);
        joiner.addStored(Cluster.address(1), Optional.empty(), 0);
        joiner.addStored(Cluster.address(2), Optional.empty(), 0);
        parts.membership.apply(Cluster.claim(MemberState.LEFT, 1, Cluster.inc(1_000, 0)), false, 0);
        joiner.onJoinComplete();
        assertEquals(ContactState.CONTACTED, joiner.state(Cluster.address(2)));
        joiner.onLeft(Cluster.hash(2), Cluster.address(2));
        assertEquals(TimedTask.NEVER, joiner.deadlineNs());
    }

    private void leaveFromStoredAddress(final boolean isBeforeTheJoin) {
        parts.withMembers(2);
        joiner.addStored(Cluster.address(1), Optional.of(Cluster.id(1)), 0);
        if (!isBeforeTheJoin) {
            joiner.onJoinComplete();
        }
        parts.membership.apply(Cluster.claim(MemberState.LEFT, 1, Cluster.inc(1_000, 0)), false, 0);
        if (isBeforeTheJoin) {
            joiner.onJoinComplete();
        } else {
            joiner.onLeft(Cluster.hash(1), Cluster.address(1));
        }
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void shouldSeekAStoredMemberThatHasLeftWhenThereAreNoSeeds(final boolean isBeforeTheJoin) {
        leaveFromStoredAddress(isBeforeTheJoin);

        assertEquals(List.of(), joinedAt(2 * TICK_NS));
        assertEquals(List.of(Cluster.address(1)), sought);
        assertFalse(joiner.tryAck(Cluster.hash(3), 1, 2 * TICK_NS), "another node");
        assertTrue(joiner.tryAck(Cluster.hash(1), 1, 2 * TICK_NS));
        assertEquals(List.of(Cluster.address(1)), joinedAt(2 * TICK_NS));
        assertEquals(List.of(), joinedAt(joiner.deadlineNs()), "each request needs an ack of its own");
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void shouldNotSeekAStoredMemberThatHasLeftWhenThereIsASeed(final boolean isBeforeTheJoin) {
        joiner.addSeed(Cluster.address(2), 0);
        leaveFromStoredAddress(isBeforeTheJoin);

        assertFalse(joiner.seeksAny(Cluster.address(1)::equals));
    }

    @Test
    void shouldKeepSearchingWhenAFormerOwnerOfTheAddressIsForgotten() {
        parts.withMembers(1);
        joiner.onFailed(parts.member(1), 0);
        joiner.onLeft(Cluster.hash(2), Cluster.address(1));
        assertEquals(2 * TICK_NS, joiner.deadlineNs());
    }

    @Test
    void shouldKeepASeedWhoseMemberLeft() {
        parts.withMembers(1);
        joiner.addSeed(Cluster.address(1), 0);
        joiner.onLeft(parts.member(1).hash(), parts.member(1).address());
        parts.membership.apply(Cluster.claim(MemberState.LEFT, 1, Cluster.inc(1_000, 0)), false, 0);
        assertEquals(List.of(Cluster.address(1)), joinedAt(0));
    }

    @ParameterizedTest
    @CsvSource({"LEFT", "DEAD"})
    void shouldRetryTheHostNameOfASeedEverySecondWhenItsMemberHasJustGone(final MemberState state) {
        final NodeAddress name = NodeAddress.parse("first.example:7946");
        joiner.addSeed(name, 0);
        joiner.run(0);
        joiner.onReply(reply(attemptOf(parts.transport.take().get(0)), JoinVerdict.ACCEPTED), Cluster.hash(1), 0);
        parts.withMembers(2);
        run();
        parts.membership.apply(Cluster.claim(MemberState.LEFT, 1, Cluster.inc(1_000, 0)), true, 0);
        if (state == MemberState.LEFT) {
            joiner.onLeft(Cluster.hash(1), Cluster.address(1));
        } else {
            joiner.onFailed(parts.member(1), 0);
        }

        for (int second = 1; second <= 5; second++) {
            assertTrue(joinedAt(TimeUnit.SECONDS.toNanos(second)).contains(name), "second=" + second);
        }
    }

    @Test
    void shouldForgetTheOldestKnownAddressWhenFull() {
        joiner.addSeed(Cluster.address(1), 0);
        for (int i = 2; i <= MAX_CONTACTS + 5; i++) {
            joiner.addKnown(Cluster.address(i), 0);
        }
        final Set<NodeAddress> joined = new HashSet<>();
        while (joiner.deadlineNs() < 10 * TICK_NS) {
            joined.addAll(joinedAt(joiner.deadlineNs()));
        }
        assertEquals(MAX_CONTACTS, joined.size());
        assertTrue(joined.contains(Cluster.address(1)));
        assertFalse(joined.contains(Cluster.address(2)));
    }

    private Set<NodeAddress> joinedFrom(final long nowNs) {
        final Set<NodeAddress> joined = new HashSet<>();
        joiner.restart(nowNs);
        while (joiner.deadlineNs() < nowNs + 10 * TICK_NS) {
            joined.addAll(joinedAt(joiner.deadlineNs()));
        }
        return joined;
    }

    private static Set<NodeAddress> addresses(final int from, final int to) {
        return IntStream.rangeClosed(from, to).mapToObj(Cluster::address).collect(Collectors.toSet());
    }

    @Test
    void shouldContactWhatIsDeclaredNowAndNothingElse() {
        joiner.declare(addresses(1, 3), 0);
        assertEquals(addresses(1, 3), joinedFrom(0));
        joiner.declare(addresses(3, 5), 1_000);
        assertEquals(addresses(3, 5), joinedFrom(1_000));
        joiner.declare(Set.of(), 2_000);
        assertEquals(Set.of(), joinedFrom(2_000));
        assertEquals(TimedTask.NEVER, joiner.deadlineNs());
    }

    @Test
    void shouldGoOnWithWhatIsDeclaredAgainAsIfNothingHadHappened() {
        joiner.declare(addresses(1, 1), 0);
        for (int i = 0; i < 10; i++) {
            run();
        }
        final long dueNs = joiner.deadlineNs();
        joiner.declare(addresses(1, 1), dueNs - 1);
        assertEquals(dueNs, joiner.deadlineNs(), "the back-off");
    }

    @Test
    void shouldKeepSeedsAndWhereMembersFailedWhateverIsDeclared() {
        parts.withMembers(3);
        joiner.addSeed(Cluster.address(9), 0);
        joiner.declare(addresses(1, 3), 0);
        joiner.addSeed(Cluster.address(1), 0);
        for (int i = 1; i <= 3; i++) {
            parts.kill(i, Cluster.inc(1_000, 0), 0);
        }
        joiner.onFailed(parts.member(2), 0);
        joiner.declare(Set.of(), 0);
        assertEquals(Set.of(Cluster.address(9), Cluster.address(1), Cluster.address(2)), joinedFrom(0));
    }

    @Test
    void shouldContactADeclaredAddressWhoseMemberLeftForAsLongAsItIsDeclared() {
        parts.withMembers(1);
        joiner.declare(addresses(1, 1), 0);
        joiner.onFailed(parts.member(1), 0);
        parts.membership.apply(Cluster.claim(MemberState.LEFT, 1, Cluster.inc(1_000, 0)), false, 0);
        joiner.onLeft(parts.member(1).hash(), parts.member(1).address());
        assertEquals(addresses(1, 1), joinedFrom(0));
        joiner.declare(Set.of(), 0);
        assertEquals(Set.of(), joinedFrom(0));
    }

    @Test
    void shouldContactAtOnceWhatIsAskedForThoughItIsBackingOffThere() {
        joiner.addKnown(Cluster.address(1), 0);
        for (int i = 0; i < 10; i++) {
            run();
        }
        parts.transport.take();
        joiner.declare(addresses(1, 1), 5);
        assertEquals(List.of(Cluster.address(1)), joinedAt(5));
    }

    @Test
    void shouldLetNothingAskedForGiveWayToWhatIsLearnt() {
        joiner.addSeed(Cluster.address(1), 0);
        joiner.declare(addresses(2, MAX_CONTACTS - 1), 0);
        joiner.addKnown(Cluster.address(100), 0);
        joiner.addKnown(Cluster.address(101), 0);
        final Set<NodeAddress> expected = addresses(1, MAX_CONTACTS - 1);
        expected.add(Cluster.address(101));
        assertEquals(expected, joinedFrom(0), "the older one gave way");
        joiner.declare(addresses(2, MAX_CONTACTS), 0);
        joiner.addKnown(Cluster.address(102), 0);
        assertEquals(addresses(1, MAX_CONTACTS), joinedFrom(0), "no room is left");
        joiner.declare(Set.of(), 0);
        joiner.addKnown(Cluster.address(103), 0);
        assertEquals(Set.of(Cluster.address(1), Cluster.address(103)), joinedFrom(0));
    }

    @Test
    void shouldContactEverybodyAnewWhenStartingOver() {
        final List<NodeAddress> all = new ArrayList<>();
        for (int i = 1; i <= 3; i++) {
            joiner.addSeed(Cluster.address(i), 0);
            all.add(Cluster.address(i));
        }
        for (int i = 0; i < 30; i++) {
            run();
        }
        parts.transport.take();
        final long nowNs = joiner.deadlineNs() - 1;
        joiner.restart(nowNs);
        assertEquals(nowNs, joiner.deadlineNs());
        assertEquals(all, joinedAt(nowNs));
    }

    private static final NodeAddress SERVICE = new NodeAddress("pods.service", 7_946);

    private void answer(final Sent join, final int n) {
        assertTrue(joiner.onReply(reply(attemptOf(join), JoinVerdict.ACCEPTED), Cluster.hash(n), 0));
    }

    @Test
    void shouldContactAllBehindANameAtOnceButItself() {
        parts.transport.name(SERVICE, Cluster.address(0), Cluster.address(1), Cluster.address(2));
        joiner.addSeed(SERVICE, 0);
        assertEquals(List.of(Cluster.address(1), Cluster.address(2)), joinedAt(0));
        assertEquals(ContactState.WAITING, joiner.state(SERVICE));
    }

    @Test
    void shouldTakeANameForContactedOnceAnybodyBehindItAnsweredAndTryTheOthersOn() {
        parts.transport.name(SERVICE, Cluster.address(1), Cluster.address(2));
        joiner.addSeed(SERVICE, 0);
        joiner.run(0);
        answer(parts.transport.take().get(1), 2);
        parts.withMembers(2);
        parts.kill(1, Cluster.inc(1_000, 0), 0);
        assertEquals(ContactState.CONTACTED, joiner.state(SERVICE));
        while (joiner.deadlineNs() < 20 * TICK_NS) {
            assertEquals(Set.of(Cluster.address(1)), Set.copyOf(joinedOrElse(Cluster.address(1))));
        }
    }

    /** Turns of names send nothing. */
    private List<NodeAddress> joinedOrElse(final NodeAddress none) {
        final List<NodeAddress> joined = joinedAt(joiner.deadlineNs());
        return joined.isEmpty() ? List.of(none) : joined;
    }

    @Test
    void shouldFollowANameThatLeadsElsewhere() {
        parts.transport.name(SERVICE, Cluster.address(1), Cluster.address(2));
        joiner.addSeed(SERVICE, 0);
        joiner.run(0);
        parts.transport.take();
        parts.transport.name(SERVICE, Cluster.address(2), Cluster.address(3));
        joiner.restart(5);
        assertEquals(Set.of(Cluster.address(2), Cluster.address(3)), joinedFrom(5));
        joiner.removeSeed(SERVICE);
        assertEquals(TimedTask.NEVER, joiner.deadlineNs());
    }

    @Test
    void shouldKeepAnAddressThatAnotherNameLeadsToOrThatIsASeedItself() {
        final NodeAddress other = new NodeAddress("other.service", 7_946);
        parts.transport.name(SERVICE, Cluster.address(1), Cluster.address(2), Cluster.address(3));
        parts.transport.name(other, Cluster.address(2), Cluster.address(4));
        joiner.addSeed(SERVICE, 0);
        joiner.addSeed(other, 0);
        joiner.addSeed(Cluster.address(3), 0);
        joiner.run(0);
        joiner.removeSeed(SERVICE);
        parts.transport.take();
        assertEquals(addresses(2, 4), joinedFrom(5));
    }

    /** One that every other node is behind: the application did not list them, so they are bounded. */
    @Test
    void shouldBoundWhatANameLeadsTo() {
        parts.transport.name(SERVICE, addresses(1, 100).toArray(NodeAddress[]::new));
        joiner.addSeed(SERVICE, 0);
        assertEquals(MAX_CONTACTS - 1, joinedFrom(0).size());
    }

    @Test
    void shouldSayThatNobodyAnswersToWhoMayKnowAnotherAddress() {
        joiner.addSeed(SERVICE, 0);
        run();
        assertEquals(List.of(), parts.transport.takeSilent());
        run();
        assertEquals(List.of(SERVICE), parts.transport.takeSilent());
        assertEquals(2, parts.transport.take().size());
    }

    /** By an alias of its address; later that may lead to another node. */
    @Test
    void shouldRecognizeItselfByItsAnswer() {
        joiner.addSeed(SERVICE, 0);
        joiner.run(0);
        answer(parts.transport.take().get(0), 0);
        assertEquals(ContactState.SELF, joiner.state(SERVICE));
        final Sent next = awaitJoin();
        assertEquals(ContactState.SELF, joiner.state(SERVICE));
        awaitJoin();
        assertEquals(ContactState.WAITING, joiner.state(SERVICE), "it has not answered");
        assertFalse(joiner.onReply(reply(attemptOf(next), JoinVerdict.ACCEPTED), Cluster.hash(0), 0));
    }

    /** Somebody has sent its join back to it, from the address of the seed. */
    @Test
    void shouldBelieveTheSeedRatherThanItself() {
        parts.withMembers(1);
        joiner.addSeed(SERVICE, 0);
        joiner.run(0);
        final Sent join = parts.transport.take().get(0);
        answer(join, 0);
        assertEquals(ContactState.SELF, joiner.state(SERVICE));
        answer(join, 1);
        assertEquals(ContactState.CONTACTED, joiner.state(SERVICE));
        assertFalse(joiner.onReply(reply(attemptOf(join), JoinVerdict.ACCEPTED), Cluster.hash(0), 0));
        assertEquals(ContactState.CONTACTED, joiner.state(SERVICE));
    }

    private Sent awaitJoin() {
        while (true) {
            run();
            final List<Sent> sent = parts.transport.take();
            if (!sent.isEmpty()) {
                return sent.get(0);
            }
        }
    }

    /** As the name of a service does in which this node was listed first. */
    @Test
    void shouldJoinAtOnceWhereANameLeadsThatWasItsOwn() {
        final NodeAddress alias = new NodeAddress("127.0.0.9", 7_946);
        parts.transport.name(SERVICE, alias);
        joiner.addSeed(SERVICE, 0);
        joiner.run(0);
        answer(parts.transport.take().get(0), 0);
        run();
        assertEquals(List.of(), parts.transport.take());
        parts.transport.name(SERVICE, Cluster.address(1));
        run();
        assertEquals(1, parts.transport.take().size());
    }

    /** By an address that it does not know for its own, for instance of a port mapping. */
    @Test
    void shouldAskItselfEverMoreSeldom() {
        joiner.addSeed(Cluster.address(9), 0);
        long nowNs = 0;
        int joins = 0;
        while (nowNs < TimeUnit.DAYS.toNanos(1)) {
            joiner.run(nowNs);
            for (final Sent sent : parts.transport.take()) {
                joins++;
                assertTrue(joiner.onReply(reply(attemptOf(sent), JoinVerdict.ACCEPTED), Cluster.hash(0), nowNs));
            }
            assertEquals(ContactState.SELF, joiner.state(Cluster.address(9)));
            nowNs = joiner.deadlineNs();
        }
        assertTrue(joins > 8 && joins < 16, "joins=" + joins);
    }

    /** Several nodes have one virtual address as their seed, and the first answers lead to two islands. */
    @Test
    void shouldFindOutWhoElseIsBehindABalancerWhileMembersAreMissing() {
        isComplete = false;
        parts.withMembers(1);
        joiner.addSeed(Cluster.address(9), 0);
        joiner.run(0);
        answer(parts.transport.take().get(0), 1);
        long nowNs = runUntilSought(1);
        assertTrue(joiner.tryAck(Cluster.hash(1), 1, nowNs), "the same");
        nowNs = runUntilSought(2);
        assertTrue(nowNs > 2 * TimeUnit.MINUTES.toNanos(1), "a balancer that remembers flows has forgotten this one");
        assertEquals(List.of(), parts.transport.take());
        assertTrue(joiner.tryAck(Cluster.hash(7), 2, nowNs), "somebody new");
        assertEquals(List.of(Cluster.address(9)), joinedAt(joiner.deadlineNs()));
    }

    private long runUntilSought(final int count) {
        long nowNs = 0;
        while (sought.size() < count) {
            nowNs = joiner.deadlineNs();
            joiner.run(nowNs);
        }
        return nowNs;
    }

    /** One of many members is missing for good: all together look as often as one alone. */
    @Test
    void shouldLookTheLessOftenTheMoreMembersThereAre() {
        isComplete = false;
        parts.withMembers(99);
        joiner.addSeed(Cluster.address(200), 0);
        joiner.run(0);
        answer(parts.transport.take().get(0), 1);
        while (joiner.deadlineNs() < TimeUnit.HOURS.toNanos(10)) {
            joiner.run(joiner.deadlineNs());
        }
        assertTrue(sought.size() >= 8 && sought.size() <= 16, "sought=" + sought.size());
    }

    @Test
    void shouldContactAtOnceWhereASourceFoundSomebodyNew() {
        joiner.found(addresses(1, 2), 5);
        assertEquals(List.of(Cluster.address(1), Cluster.address(2)), joinedAt(5));
        joiner.found(addresses(1, 3), 6);
        assertEquals(List.of(Cluster.address(3)), joinedAt(6), "the others wait for their turn");
    }

    /** A name service that has just begun may know a part of them only. */
    @Test
    void shouldTryForTenMinutesWhatNoSourceKnowsAnyMore() {
        final long minuteNs = TimeUnit.MINUTES.toNanos(1);
        joiner.found(addresses(0, 2), minuteNs);
        joiner.addSeed(Cluster.address(5), minuteNs);
        joiner.found(addresses(2, 2), 2 * minuteNs);
        joiner.found(addresses(2, 2), 11 * minuteNs - 1);
        assertEquals(Set.of(Cluster.address(1), Cluster.address(2), Cluster.address(5)), joinedFrom(11 * minuteNs));
        joiner.found(addresses(2, 2), 11 * minuteNs);
        assertEquals(Set.of(Cluster.address(2), Cluster.address(5)), joinedFrom(11 * minuteNs));
    }

    @Test
    void shouldBoundWhatSourcesFind() {
        joiner.found(addresses(1, 100), 0);
        assertEquals(MAX_CONTACTS, joinedFrom(0).size());
    }

    @Test
    void shouldSayOfANameWhatIsLeftToHopeFor() {
        parts.transport.name(SERVICE, Cluster.address(0), Cluster.address(1), Cluster.address(2));
        joiner.addSeed(SERVICE, 0);
        joiner.run(0);
        final List<Sent> sent = parts.transport.take();
        joiner.onReply(reply(attemptOf(sent.get(0)), JoinVerdict.OTHER_CLUSTER), 0, 0);
        assertEquals(ContactState.WAITING, joiner.state(SERVICE));
        joiner.onReply(reply(attemptOf(sent.get(1)), JoinVerdict.OTHER_CLUSTER), 0, 0);
        assertEquals(ContactState.OTHER_CLUSTER, joiner.state(SERVICE));
    }

    /** A verdict may take longer than it takes to ask again, and has the number of the last join. */
    @Test
    void shouldTakeTheVerdictOfWhoeverHoldsItForDeadHoweverOftenItAsks() {
        parts.withMembers(2);
        final int first = introduce(1);
        assertEquals(first, introduce(1));
        assertTrue(introduce(2) != first, "that is another member's");
        assertFalse(joiner.onReply(reply(first, JoinVerdict.NOT_REACHED), Cluster.hash(2), 0));
        assertTrue(joiner.onReply(reply(first, JoinVerdict.NOT_REACHED), Cluster.hash(1), 0));
        assertFalse(joiner.onReply(reply(first, JoinVerdict.NOT_REACHED), Cluster.hash(1), 0), "it comes once");
        assertTrue(introduce(1) != first);
    }

    private int introduce(final int member) {
        joiner.introduce(parts.outbox.packet(), parts.member(member));
        parts.outbox.send(Lane.BEST_EFFORT, Cluster.address(member));
        return attemptOf(parts.transport.take().get(0));
    }
}

package io.gossip.gossiper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.AgentMode;
import io.gossip.GossipIntervals;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.NodeHealth;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that waits for the first records of the members, on real sockets. */
@ExtendWith(UdpByDefault.class)
class AwaitRecordsTest {
    private static final StoreKey<String> ENDPOINT = StoreKey.utf8("endpoint");
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final List<Gossiper> nodes = new ArrayList<>();

    @AfterEach
    void closeNodes() {
        nodes.forEach(Gossiper::close);
    }

    private static GossiperBuilder node(final String id) {
        return Gossiper.node(id).bind("127.0.0.1:0").leaveAtClose(Duration.ZERO);
    }

    private Gossiper build(final GossiperBuilder builder) {
        final Gossiper node = builder.build();
        nodes.add(node);
        return node;
    }

    /** Starts two members with an endpoint and one without values, and returns the seed. */
    private Gossiper startCluster() {
        final Gossiper a = build(node("a"));
        final Gossiper b = build(node("b"));
        a.updateSelf(ENDPOINT, "http://a");
        b.updateSelf(ENDPOINT, "http://b");
        a.start();
        b.start(a.address());
        build(node("empty")).start(a.address());
        assertTrue(a.awaitRecords(LIMIT));
        return a;
    }

    private static void assertHasEndpoints(final Gossiper node) {
        assertEquals(
                Set.of("http://a", "http://b"), Set.copyOf(node.values(ENDPOINT).values()));
    }

    @Test
    void shouldHaveAllValuesWhenTheCallReturnsTrue() {
        final Gossiper seed = startCluster();
        for (int i = 0; i < 10; i++) {
            final Gossiper joiner = build(node("j" + i));
            joiner.start(seed.address());

            assertTrue(joiner.awaitRecords(LIMIT));
            assertHasEndpoints(joiner);
        }
    }

    @Test
    void shouldHaveAllValuesWhenStartReturnsOrTheNodeIsReady() {
        final Gossiper seed = startCluster();
        for (int i = 0; i < 10; i++) {
            final Gossiper joiner = build(node("j" + i).awaitRecords(LIMIT).joinTime(LIMIT));
            final CompletableFuture<Void> started = CompletableFuture.runAsync(() -> {
                joiner.start(seed.address());
                assertHasEndpoints(joiner);
                assertTrue(joiner.health().ready(), joiner.health().summary());
            });
            while (!started.isDone() && !joiner.health().ready()) {
                LockSupport.parkNanos(10_000);
            }

            assertHasEndpoints(joiner);
            started.join();
        }
    }

    @Test
    void shouldNameTheMemberWhenItsRecordCannotArrive() {
        final Gossiper large = build(node("large"));
        large.updateSelf(ENDPOINT, "x".repeat(2_000));
        large.start();
        final Gossiper joiner = build(node("joiner")
                .limits(StoreLimits.defaults().withMaxValueLength(1_024))
                .joinTime(LIMIT)
                .awaitRecords(Duration.ofMillis(50)));

        assertTrue(joiner.start(large.address()).isJoined());
        assertTrue(joiner.await(store -> store.view().up().size() == 2, LIMIT));

        assertFalse(joiner.awaitRecords(Duration.ofMillis(50)));
        final NodeHealth health = joiner.health();
        assertFalse(health.ready());
        assertTrue(health.live());
        assertTrue(health.summary().contains("the values of large have not arrived"), health.summary());
    }

    @Test
    void shouldStayReadyWhenAMemberJoinsLaterWhoseRecordCannotArrive() {
        final Gossiper first = build(node("first")
                .limits(StoreLimits.defaults().withMaxValueLength(1_024))
                .awaitRecords(LIMIT));
        first.start();
        assertTrue(first.awaitRecords(Duration.ZERO));
        final Gossiper large = build(node("large"));
        large.updateSelf(ENDPOINT, "x".repeat(2_000));
        large.start(first.address());
        assertTrue(first.await(store -> store.view().up().size() == 2, LIMIT));

        assertTrue(first.health().ready(), first.health().summary());
        assertFalse(first.awaitRecords(Duration.ZERO));
    }

    @Test
    void shouldBeReadyButReportNoRecordsWhenNoSeedAdmitsTheNode() {
        final Gossiper stranger = build(node("stranger").clusterId("other"));
        stranger.start();
        final Gossiper joiner = build(node("joiner").awaitRecords(Duration.ofHours(1)));

        assertFalse(joiner.start(stranger.address()).isJoined());

        assertTrue(joiner.health().ready(), joiner.health().summary());
        assertFalse(joiner.awaitRecords(Duration.ZERO));
    }

    @Test
    void shouldWaitAgainWhenTheNodeIsStartedASecondTime() {
        final Gossiper joiner = build(node("joiner").awaitRecords(LIMIT).joinTime(LIMIT));
        joiner.start();
        joiner.stop();
        assertFalse(joiner.awaitRecords(LIMIT));

        joiner.start(startCluster().address());

        assertHasEndpoints(joiner);
    }

    @Test
    @Tag("long")
    void shouldHaveWhatWasWrittenMeanwhileWhenTheNodeReturnsToItsCluster() {
        final Gossiper seed = startCluster();
        final Gossiper joiner = build(node("joiner").awaitRecords(LIMIT).joinTime(LIMIT));
        for (int run = 0; run < 3; run++) {
            for (int i = 0; i < 200; i++) {
                seed.updateSelf(StoreKey.utf8("key-" + i), Integer.toString(run).repeat(3_000));
            }
            seed.updateSelf(ENDPOINT, "run " + run);

            joiner.start(seed.address());

            assertEquals("run " + run, joiner.values(ENDPOINT).get(seed.nodeId()));
            assertTrue(joiner.health().ready(), joiner.health().summary());
            joiner.stop();
        }
    }

    /** The owner runs no duty cycle, so it neither spreads its last write nor answers the joiner. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void shouldBecomeReadyWhenTheOwnerConfirmsACopyOrAtTheTimeout(final boolean timesOut) {
        final Gossiper seed = build(node("seed").toleratedPause(Duration.ofMinutes(5)));
        final Gossiper owner = build(node("owner").agentMode(AgentMode.INVOKER));
        final Gossiper joiner = build(node("joiner")
                .intervals(GossipIntervals.lan().withProbeInterval(LIMIT))
                .toleratedPause(Duration.ofMinutes(5))
                .joinTime(LIMIT)
                .awaitRecords(timesOut ? Duration.ofMillis(200) : LIMIT));
        owner.updateSelf(ENDPOINT, "old");
        seed.start();
        owner.start(seed.address());
        assertTrue(owner.await(store -> !seed.values(ENDPOINT).isEmpty(), LIMIT));
        owner.updateSelf(ENDPOINT, "new");

        final CompletableFuture<?> started = CompletableFuture.runAsync(() -> joiner.start(seed.address()));
        Awaitility.await().atMost(LIMIT).until(() -> joiner.awaitRecords(Duration.ZERO));
        if (!timesOut) {
            assertFalse(joiner.health().ready() || started.isDone());
            assertTrue(owner.await(store -> started.isDone(), LIMIT));
        }
        started.join();

        assertTrue(joiner.health().ready(), joiner.health().summary());
        assertEquals(timesOut ? "old" : "new", joiner.values(ENDPOINT).get(owner.nodeId()));
    }

    /** The owner cannot answer while its thread waits, and would be declared DOWN if that lasted. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    @Tag("long")
    void shouldAcceptACopyWhenTheWaitingThreadAlsoDrivesItsOwner(final boolean waitsInStart) {
        final Duration endless = Duration.ofMinutes(5);
        final Gossiper seed = build(node("seed").toleratedPause(endless));
        final Gossiper owner = build(node("owner").agentMode(AgentMode.INVOKER));
        final Gossiper joiner = build(node("joiner")
                .agentMode(AgentMode.INVOKER)
                .intervals(GossipIntervals.lan().withProbeInterval(endless))
                .toleratedPause(endless)
                .joinTime(LIMIT)
                .awaitRecords(waitsInStart ? endless : Duration.ZERO));
        owner.updateSelf(ENDPOINT, "http://owner");
        seed.start();
        owner.start(seed.address());
        assertTrue(owner.await(store -> !seed.values(ENDPOINT).isEmpty(), LIMIT));

        joiner.start(seed.address());

        assertTrue(joiner.awaitRecords(waitsInStart ? Duration.ZERO : endless));
        assertTrue(joiner.health().ready(), joiner.health().summary());
        assertEquals("http://owner", joiner.values(ENDPOINT).get(owner.nodeId()));
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    @Tag("long")
    void shouldAcceptACopyWhenTheOwnersLaterWritesExceedALimit() {
        final StoreLimits limits = StoreLimits.defaults().withMaxValueLength(1_000);
        final Gossiper seed = build(node("seed").limits(limits).toleratedPause(LIMIT));
        final Gossiper owner = build(node("owner").toleratedPause(LIMIT));
        final Gossiper joiner = build(node("joiner").limits(limits).toleratedPause(LIMIT));
        owner.updateSelf(ENDPOINT, "old");
        seed.start();
        owner.start(seed.address());
        assertTrue(seed.await(store -> !store.values(ENDPOINT).isEmpty(), LIMIT));
        owner.updateSelf(ENDPOINT, "x".repeat(5_000));

        joiner.start(seed.address());

        assertTrue(joiner.awaitRecords(Duration.ofDays(1)));
        assertEquals("old", joiner.values(ENDPOINT).get(owner.nodeId()));
    }

    @Test
    void shouldRefuseANegativeTimeout() {
        final String message = assertThrows(
                        InvalidValueException.class, () -> node("a").awaitRecords(Duration.ofSeconds(-1)))
                .getMessage();

        assertTrue(message.contains("awaitRecords"), message);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldTreatUnresolvedSeedsLikeSeedsThatDoNotAnswer(final boolean isSlow) {
        final CompletableFuture<Set<NodeAddress>> lookup = new CompletableFuture<>();
        final Gossiper joiner = build(withSmallValues("joiner")
                .expectedMembers(1)
                .joinTime(isSlow ? Duration.ZERO : LIMIT)
                .seeds(() -> {
                    if (isSlow) {
                        return lookup.join();
                    }
                    throw new UnknownHostException("gossip");
                }));
        try {
            joiner.start();
            assertFalse(joiner.awaitRecords(Duration.ZERO));
            assertFalse(joiner.stop(LIMIT));

            joiner.start();
            assertTrue(joiner.health().ready(), "the first node of a cold start");
            assertNotReadyOnceItMeetsALargeRecord(joiner);
        } finally {
            lookup.complete(Set.of());
        }
    }

    @Test
    void shouldWaitForTheMembersThatGiveALoneNodeItsFirstQuorum() {
        final Gossiper first = build(withSmallValues("first").expectedMembers(2).seeds(Set::of));
        first.start();

        assertNotReadyOnceItMeetsALargeRecord(first);
    }

    private static GossiperBuilder withSmallValues(final String id) {
        return node(id).limits(StoreLimits.defaults().withMaxValueLength(1_024)).awaitRecords(LIMIT);
    }

    private void assertNotReadyOnceItMeetsALargeRecord(final Gossiper node) {
        final Gossiper large = build(node("large"));
        large.updateSelf(ENDPOINT, "x".repeat(2_000));
        large.start(node.address());
        assertTrue(node.await(
                store ->
                        store.selfStatus() == NodeStatus.UP && store.view().up().size() == 2,
                LIMIT));
        assertFalse(node.health().ready());
    }

    @Test
    void shouldBeAloneWhenTheOnlySeedTurnsOutToBeTheNodeItself() {
        final CompletableFuture<Set<NodeAddress>> lookup = new CompletableFuture<>();
        final Gossiper only = build(node("only")
                .expectedMembers(1)
                .joinTime(Duration.ZERO)
                .awaitRecords(LIMIT)
                .seeds(lookup::join));
        only.start();
        lookup.complete(Set.of(only.address()));

        assertTrue(only.awaitRecords(LIMIT));
        assertTrue(only.health().ready());
        assertTrue(only.stop(LIMIT));
    }

    @Test
    void shouldWaitWhenAJoinIsStillQueued() {
        final Gossiper joiner = build(node("joiner").agentMode(AgentMode.INVOKER));
        joiner.start();
        final Object _ = joiner.joinAsync(List.of(startCluster().address()));

        assertFalse(joiner.awaitRecords(Duration.ZERO));
        assertTrue(joiner.awaitRecords(LIMIT));
        assertHasEndpoints(joiner);
    }
}
